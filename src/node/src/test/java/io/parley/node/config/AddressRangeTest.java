package io.parley.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRangeTest {
  @ParameterizedTest
  @CsvSource({
    "10.0.0.0, 10.0.0.0, true",
    "10.0.0.0, 10.0.0.1, false",
    "::ffff:10.0.0.1, 10.0.0.1, true",
    "10.0.0.1/32, 10.0.0.1, true",
    "10.0.0.1/32, 10.0.0.0, false",
    "172.16.0.0/12, 172.15.255.255, false",
    "172.16.0.0/12, 172.16.0.0, true",
    "172.16.0.0/12, 172.31.255.255, true",
    "172.16.0.0/12, 172.32.0.0, false",
    "172.16.0.0/12, ::ffff:172.16.0.1, true",
    "172.16.0.0/12, ::172.16.0.1, false",
    "fd00::1, fd00:0::1, true",
    "fd00::1/128, fd00::, false",
    "fd00:0:0:8::/61, fd00:0:0:7:ffff:ffff:ffff:ffff, false",
    "fd00:0:0:8::/61, fd00:0:0:f:ffff:ffff:ffff:ffff, true",
    "fd00:0:0:8::/61, fd00:0:0:10::, false",
    "fd00::/8, 253.0.0.1, false",
  })
  void containsTheAddressesWithItsPrefix(String range, String address, boolean contained)
      throws UnknownHostException {
    assertEquals(contained, AddressRange.parse(range).contains(InetAddress.getByName(address)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0.0.0.0/0",
        "::/0",
        "10.0.0.0/0",
        "10.0.0.5/8",
        "10.0.0.0/33",
        "fd00::/129",
        "fd00::1/64",
        "::ffff:10.0.0.0/8",
        "10.0.0.0/",
        "10.0.0.0/-8",
        "10.0.0.0/255.0.0.0",
        "224.0.0.0/4",
        "localhost/8"
      })
  void theSettingRefusesAMalformedOrUnboundedRange(String text) {
    Setting<?> proxies = AccessSettings.PROXIES;
    assertEquals(
        "parley.http.proxies: got \"" + text + "\", want " + proxies.allowed(),
        assertThrows(IllegalArgumentException.class, () -> proxies.value(text)).getMessage());
  }
}
