package io.parley.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {

  private static Settings read(Map<String, String> values) {
    return Settings.read(name -> Optional.ofNullable(values.get(name)), "host-1");
  }

  @Test
  void everySettingHasAUsableDefault() {
    Settings settings = read(Map.of());
    assertEquals("host-1", settings.get(MemberSettings.NODE_ID));
    assertEquals(Duration.ofMillis(500), settings.get(ProtocolSettings.INTERVAL));
    assertEquals(List.of(), settings.get(MemberSettings.MEMBERS));
    assertEquals(3, settings.gossip().fanout());
  }

  @Test
  void aDurationTakesYearsAndRefusesOnlyAnAmbiguousM() {
    assertEquals(Optional.of(Duration.ofDays(366)), BackupSettings.INTERVAL.value("1y"));
    assertEquals(Duration.ofDays(3653), LimitSettings.TOMBSTONES.value("P10Y"));
    assertEquals(Duration.ofMinutes(5), ArchiveSettings.TIMEOUT.value("5M"));
    String message =
        assertThrows(IllegalArgumentException.class, () -> LimitSettings.TOMBSTONES.value("6M"))
            .getMessage();
    assertTrue(message.contains("ambiguous"), message);
  }

  @Test
  void anInboxThatHoldsNoTwoMessagesIsRefused() {
    String message =
        assertThrows(
                IllegalArgumentException.class,
                () ->
                    read(
                        Map.of(
                            "parley.inbox.bytes",
                            "8388608",
                            "parley.gossip.max-message",
                            "8388608")))
            .getMessage();
    assertTrue(message.contains("parley.inbox.bytes") && message.contains("8388608"), message);
  }

  @Test
  void durationsTakeUnitsAndFlagsAnyLetterCase() {
    Settings settings = read(Map.of("parley.gossip.interval", "30s", "parley.db.sync", "True"));
    assertEquals(Duration.ofSeconds(30), settings.get(ProtocolSettings.INTERVAL));
    assertTrue(settings.get(Settings.DB_SYNC));
  }

  @Test
  void aNodeSyncsWithOrWithoutPeers() {
    assertTrue(read(Map.of()).get(Settings.DB_SYNC));
    assertTrue(read(Map.of("parley.hazelcast.members", "127.0.0.1:5702")).get(Settings.DB_SYNC));
  }

  @Test
  void membersAreSplit() {
    assertEquals(
        List.of("127.0.0.1:5701", "[::1]:5702", "host", "dns:parley", "dns:parley:1"),
        read(Map.of(
                "parley.hazelcast.members",
                "127.0.0.1:5701, [::1]:5702,host,dns:parley,dns:parley:1"))
            .get(MemberSettings.MEMBERS));
  }

  @ParameterizedTest
  @CsvSource({
    "parley.node-id, a b",
    "parley.hazelcast.port, 0",
    "parley.hazelcast.port, 65536",
    "parley.hazelcast.members, 'a:1,,b:2'",
    "parley.hazelcast.members, http://a:1/",
    "parley.hazelcast.members, dns:",
    "parley.gossip.interval, 500",
    "parley.gossip.interval, PT0S",
    "parley.gossip.interval, -PT1S",
    "parley.gossip.fanout, many",
    "parley.gossip.fanout, 99999999999",
    "parley.gossip.max-message, 1024",
    "parley.clock.max-ahead, P2D",
    "parley.max-value, 99999999",
  })
  void aBadValueIsNamedWithTheSettingAndWhatIsAllowed(String name, String value) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> read(Map.of(name, value))).getMessage();
    assertTrue(
        message.contains(name)
            && message.contains("\"" + value + "\"")
            && message.contains("want "),
        message);
  }

  @Test
  void allBadValuesAreNamedAtOnce() {
    String message =
        assertThrows(
                IllegalArgumentException.class,
                () -> read(Map.of("parley.hazelcast.port", "x", "parley.gossip.fanout", "0")))
            .getMessage();
    assertTrue(
        message.contains("parley.hazelcast.port") && message.contains("parley.gossip.fanout"),
        message);
  }

  @Test
  void aNameThatIsNoSettingIsRefused() {
    SettingNames.refuseUnknown(
        List.of("parley.gossip.fanout", "parley.db.url", "java.home"), Map.of("PATH", "/bin"));
    assertRefused("parley.gossip.fanuot", List.of("parley.gossip.fanuot"), Map.of());
    assertRefused("parley.node.id", List.of("parley.node.id"), Map.of("PATH", "/bin"));
  }

  @Test
  void anEnvironmentVariableIsTakenUnderWhateverNameTheServerListsIt() {
    Map<String, String> variables = Map.of("PARLEY_NODE_ID", "n1", "PARLEY_DB_PASSWORD", "x");
    SettingNames.refuseUnknown(List.of("PARLEY_NODE_ID", "parley.node.id"), variables);
    SettingNames.refuseUnknown(List.of("parley.node-id", "parley.db.password"), variables);
    assertRefused("PARLEY_NODEID", List.of("parley.nodeid"), Map.of("PARLEY_NODEID", "n1"));
  }

  @Test
  void whatKubernetesSaysOfAServiceAndWhatIsForOthersIsNoSetting() {
    SettingNames.refuseUnknown(
        List.of("PARLEY_PORT", "parley.service.host"),
        Map.of(
            "PARLEY_SERVICE_HOST", "10.0.0.1",
            "PARLEY_SERVICE_PORT_HTTP", "8080",
            "PARLEY_PORT", "tcp://10.0.0.1:8080",
            "PARLEY_HZ_PORT_5701_TCP_ADDR", "10.0.0.2"));
    SettingNames.refuseUnknown(
        List.of("parley.client.user", "parley.db.url"), Map.of("PARLEY_CLIENT_USER", "shop"));
    SettingNames.refuseUnknown(
        List.of("parley.url"),
        Map.of("PARLEY_URL", "http://n1", "PARLEY_USER", "admin", "PARLEY_PASSWORD_FILE", "/p"));
    assertRefused("PARLEY_PORT", List.of(), Map.of("PARLEY_PORT", "8080"));
  }

  private static void assertRefused(
      String name, List<String> names, Map<String, String> variables) {
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class, () -> SettingNames.refuseUnknown(names, variables));
    assertTrue(e.getMessage().contains("got [" + name + "], want only those"), e.getMessage());
  }

  @ParameterizedTest
  @CsvSource({"HTTPS://A.example/, https://a.example/parley", "http://a:81/B/, http://a:81/B"})
  void thePublicUrlIsThatOfTheApplication(String given, String url) {
    Settings settings = read(Map.of("parley.http.public-url", given));
    assertEquals(url, settings.get(AccessSettings.PUBLIC_URL).orElseThrow().toString());
  }
}
