package dev.mainstay.operator.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlsTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # host,       URL
          192.0.2.1,    https://192.0.2.1:2379
          2001:db8::1,  https://[2001:db8::1]:2379
          cp-1.example, https://cp-1.example:2379
          cp 1,
          """)
  void hostComesBackFromItsUrl(String host, @Nullable String expected) {
    // When
    Optional<String> url = Urls.of("https", host, 2379).map(URI::toString);

    // Then
    assertThat(url).isEqualTo(Optional.ofNullable(expected));
    assertThat(url.flatMap(Urls::host)).isEqualTo(url.map(_ -> host));
  }

  @ParameterizedTest
  @CsvSource({"[2001:DB8:0:0::01], 2001:db8::1", "[0:0:0:0:0:0:0:1], ::1", "Etcd-1, Etcd-1"})
  void addressHasOneSpelling(String written, String host) {
    assertThat(Urls.host("https://" + written + ":2379")).contains(host);
  }
}
