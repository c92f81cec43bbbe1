package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.testing.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Mainstay's nft writes the tables. Debian 12's reads them, as a host or its kube-proxy does. */
class OldNftTest extends ImageTestBase {
  private static final String OLD_NFT = "mainstay/lab-old-nft:dev";

  @BeforeEach
  void copyOldNftAndTables() throws IOException {
    DataPlaneImage.assumeThere(OLD_NFT, "make lab");
    String pack = "docker run --rm --network=none " + OLD_NFT + " tar -C /opt -c old-nft";
    DataPlaneImage.onHost(directory, "sh", "-c", pack + " | tar -xf -");
    for (Path table : tables().toList()) {
      Files.copy(table, directory.resolve(table.getFileName()));
    }
  }

  /** People save the listing as their firewall. One line that fails would leave them with none. */
  @Test
  void everyTableIsListedAsTextAndJsonAndItsListingLoads() throws IOException {
    // When
    List<String> printed =
        run(
            """
            fill() {
              nft "add element $1 mainstay_1 redirected { $2 . 6443 }
                add element $1 mainstay_1 flows { $2 . $2 . 40000 }"
            }
            for table in *.nft; do
              nft flush ruleset
              nft -f $table
              case $table in
                redirect*ipv6*) fill ip6 2001:db8::100 ;;
                redirect*) fill ip 192.0.2.100 ;;
              esac
              $old list ruleset >/tmp/saved && $old --json list ruleset | grep -q mainstay &&
                nft flush ruleset && $old -f /tmp/saved && nft -f $table && echo $table
            done
            """);

    // Then
    assertThat(printed)
        .containsExactlyInAnyOrderElementsOf(
            tables().map(table -> table.getFileName().toString()).toList());
  }

  private static Stream<Path> tables() throws IOException {
    return Golden.files("").filter(file -> file.toString().endsWith(".nft"));
  }

  private List<String> run(String script) throws IOException {
    String start = "cd /check; ln -s /check/old-nft /opt; old=/opt/old-nft/nft\n";
    return DataPlaneImage.check(directory, start + script).output().lines().toList();
  }
}
