package dev.mainstay.operator.endpoint.service;

import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.ips;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.service.ServiceRules.Decision;
import dev.mainstay.operator.endpoint.service.ServiceRules.History;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A slice is written as its destination and, after an @, the resource that its label names. */
class ServiceRulesTest {
  private static final List<IpAddress> SERVERS = ips("192.0.2.11", "192.0.2.12");
  private static final Destination VIP = new Destination(List.of(ip("192.0.2.100")), 8443);
  private static final Map<String, Destination> PLACES =
      Map.of(
          "vip", VIP,
          "oldVip", new Destination(List.of(ip("192.0.2.99")), 8443),
          "servers", new Destination(SERVERS, 6443),
          "one", new Destination(SERVERS.subList(0, 1), 6443),
          "one:8443", new Destination(SERVERS.subList(0, 1), 8443),
          "empty", Destination.NONE);
  private static final History NEW = new History(Duration.ZERO, Optional.empty(), false);

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          MAIN,         BRIDGE,   KEPT,  LABELLED, SINCE_MARK, WRITES,                        REASON
          servers,      ,         ,      0,        ,           KeepPort Bridge:vip Mark,      CheckingService
          servers@main, vip@main, main,  19,       19,         '',                            CheckingService
          servers@main, vip@main, main,  20,       20,         Lead:vip DropBridge,           ServiceLeadsToVirtualIP
          servers,      vip@main, main,  0,        10,         '',                            APIServerWritesService
          one,          vip@main, main,  0,        119,        '',                            APIServerWritesService
          one,          vip@main, main,  0,        120,        Mark,                          CheckingService
          empty,        vip@main, main,  0,        30,         Lead:vip,                      CheckingService
          empty,        ,         ,      0,        ,           KeepPort Bridge:vip Lead:vip,  CheckingService
          vip@main,     vip@main, main,  19,       19,         '',                            CheckingService
          vip@main,     vip@main, main,  20,       20,         DropBridge,                    ServiceLeadsToVirtualIP
          vip@main,     ,         main,  0,        ,           '',                            ServiceLeadsToVirtualIP
          vip@main,     ,         ,      0,        ,           KeepPort,                      ServiceLeadsToVirtualIP
          oldVip@main,  ,         main,  0,        ,           Lead:vip,                      ServiceLeadsToVirtualIP
          oldVip@other, ,         other, 0,        ,           KeepPort Lead:vip,             ServiceLeadsToVirtualIP
          one:8443,     ,         main,  0,        ,           Lead:one Bridge:vip,           APIServerWritesService
          """)
  void virtualIpReplacesOnlyAddressesThatNoApiServerWrites(
      String main,
      @Nullable String bridge,
      @Nullable String kept,
      int labelled,
      @Nullable Integer sinceMark,
      String writes,
      String reason) {
    // Given
    ServiceObjects is = objects(main, bridge, kept);
    var history =
        new History(
            Duration.ofSeconds(labelled),
            Optional.ofNullable(sinceMark).map(Duration::ofSeconds),
            false);

    // When
    Decision decision = ServiceRules.next(wish(true, true), is, is.main().to(), history);

    // Then
    assertThat(writes(decision)).isEqualTo(writes);
    assertThat(decision.line().reason().text()).isEqualTo(reason);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          MAIN,        BRIDGE,      KEPT, WRITES,                REASON
          servers,     ,            ,     KeepPort,              CheckingService
          empty,       ,            ,     KeepPort Lead:servers, CheckingService
          oldVip@main, ,            main, Lead:servers,          CheckingService
          servers,     oldVip@main, main, DropBridge,            CheckingService
          vip@main,    ,            main, '',                    ServiceLeadsToVirtualIP
          """)
  void silentVirtualIpIsNeitherPutInNorTakenOut(
      String main, @Nullable String bridge, @Nullable String kept, String writes, String reason) {
    // Given
    ServiceObjects is = objects(main, bridge, kept);

    // When
    Decision decision = ServiceRules.next(wish(true, false), is, is.main().to(), NEW);

    // Then
    assertThat(writes(decision)).isEqualTo(writes);
    assertThat(decision.line().reason().text()).isEqualTo(reason);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          MAIN,         BRIDGE,    KEPT,  WRITES,                  REASON
          vip@main,     ,          main,  Lead:servers,            ServiceHandedBack
          vip@main,     ,          ,      Lead:servers,            ServiceHandedBack
          vip,          ,          main,  Lead:servers,            ServiceHandedBack
          empty,        vip@main,  main,  Lead:servers DropBridge, ServiceHandedBack
          one@main,     ,          main,  Lead:servers,            ServiceHandedBack
          servers@main, ,          main,  '',                      ServiceHandedBack
          one:8443,     ,          main,  Lead:one,                ServiceHandedBack
          one,          vip@main,  main,  ForgetPort DropBridge,   NotRequested
          empty,        ,          ,      '',                      NotRequested
          oldVip@other, ,          other, '',                      NotRequested
          servers,      vip@other, other, '',                      NotRequested
          """)
  void switchingOffUndoesOnlyOwnWrites(
      String main, @Nullable String bridge, @Nullable String kept, String writes, String reason) {
    // Given
    ServiceObjects is = objects(main, bridge, kept);

    // When
    Decision decision = ServiceRules.next(wish(false, true), is, is.main().to(), NEW);

    // Then
    assertThat(writes(decision)).isEqualTo(writes);
    assertThat(decision.line().reason().text()).isEqualTo(reason);
  }

  @Test
  void reasonStaysWhileTheLabelIsTriedAgain() {
    // Given
    ServiceObjects is = objects("servers@main", "vip@main", "main");
    var history = new History(Duration.ofSeconds(2), Optional.of(Duration.ofSeconds(2)), true);

    // When
    Decision decision = ServiceRules.next(wish(true, true), is, is.main().to(), history);

    // Then
    assertThat(decision.line().reason().text()).isEqualTo("APIServerWritesService");
  }

  @Test
  void deletedEndpointsAreWrittenAgain() {
    // When
    Decision decision =
        ServiceRules.next(
            wish(true, true), objects("vip@main", null, "main"), Destination.NONE, NEW);

    // Then
    assertThat(writes(decision)).isEqualTo("Lead:vip");
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          MAIN,         BRIDGE,      WANTED, IN_USE
          vip@main,     ,            true,   false
          vip@main,     ,            false,  true
          oldVip@main,  ,            true,   true
          servers,      oldVip@main, true,   true
          servers@main, ,            false,  false
          oldVip@other, ,            false,  false
          """)
  void leavingVirtualIpIsInUseWhileAnOwnSliceHasIt(
      String main, @Nullable String bridge, boolean wanted, boolean inUse) {
    assertThat(objects(main, bridge, "main").leadToLeaving(wish(wanted, true))).isEqualTo(inUse);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          MAIN,     KEPT, PORT
          servers,  ,     6443
          one:8443, ,     8443
          one:8443, main, 6443
          vip@main, main, 6443
          empty,    main, 6443
          vip@main, ,
          empty,    ,
          """)
  void portThatMainstayWroteIsNeverTheApiServers(
      String main, @Nullable String kept, @Nullable Integer port) {
    // Given
    ServiceObjects is = objects(main, null, kept);

    // When
    Optional<Integer> found = KeptPort.apiPort(is.main(), is.kept());

    // Then
    assertThat(found).isEqualTo(Optional.ofNullable(port));
  }

  private static ServiceWish wish(boolean wanted, boolean answers) {
    return new ServiceWish(
        "main",
        wanted,
        Optional.empty(),
        VIP,
        answers,
        new Destination(SERVERS, 6443),
        wanted ? VIP.addresses() : List.of());
  }

  private static ServiceObjects objects(
      String main, @Nullable String bridge, @Nullable String kept) {
    return new ServiceObjects(
        slice(main),
        bridge == null ? Slice.MISSING : slice(bridge),
        Optional.ofNullable(kept).map(owner -> new KeptPort(owner, 6443, 8443)));
  }

  private static Slice slice(String text) {
    String[] parts = text.split("@", -1);
    String owner = parts.length > 1 ? parts[1] : null;
    boolean virtual = owner != null && parts[0].endsWith("ip");
    return new Slice(Objects.requireNonNull(PLACES.get(parts[0])), owner, virtual, Family.IPV4);
  }

  private static String writes(Decision decision) {
    return decision.writes().stream()
        .map(
            write ->
                switch (write) {
                  case ServiceWrite.Lead lead -> "Lead:" + name(lead.to());
                  case ServiceWrite.Bridge bridge -> "Bridge:" + name(bridge.to());
                  default -> write.getClass().getSimpleName();
                })
        .collect(Collectors.joining(" "));
  }

  private static String name(Destination to) {
    return PLACES.entrySet().stream()
        .filter(place -> place.getValue().equals(to))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(to.text());
  }
}
