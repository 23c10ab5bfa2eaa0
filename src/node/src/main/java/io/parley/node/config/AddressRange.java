package io.parley.node.config;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The IPv4 or IPv6 addresses that share their first {@code prefix} bits with {@code first}. */
@NullMarked
public record AddressRange(InetAddress first, int prefix) {
  private static final Pattern FORM =
      Pattern.compile("([0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*)(?:/([0-9]{1,3}))?");

  /** Reads one address, or a range in CIDR notation. */
  static AddressRange parse(String text) {
    Matcher form = FORM.matcher(text);
    Setting.require(form.matches(), "an address or a range");
    InetAddress first = address(form.group(1));
    int bits = bits(first);
    if (form.group(2) == null) {
      return new AddressRange(first, bits);
    }
    // Java turns ::ffff:10.0.0.0 into an IPv4 address, where the prefix would mean other bits.
    Setting.require(text.contains(":") == (bits == 128), "an IPv4 range in IPv4 notation");
    int prefix = Integer.parseInt(form.group(2));
    // Refuse 10.0.0.5/8: it was probably copied from one interface, but would match the network.
    Setting.require(
        prefix <= bits && number(first).getLowestSetBit() >= bits - prefix,
        "a range that begins with its first address");
    return new AddressRange(first, prefix);
  }

  /** Whether the address is in this range. One of the other IP version never is. */
  public boolean contains(InetAddress address) {
    // The XOR has a bit set wherever the two differ, which must be only after the prefix.
    return bits(address) == bits(first)
        && number(address).xor(number(first)).bitLength() <= bits(first) - prefix;
  }

  private static InetAddress address(String text) {
    try {
      InetAddress address = InetAddress.getByName(text);
      Setting.require(
          !address.isAnyLocalAddress() && !address.isMulticastAddress(), "addresses of machines");
      return address;
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("want addresses", e);
    }
  }

  private static int bits(InetAddress address) {
    return Byte.SIZE * address.getAddress().length;
  }

  private static BigInteger number(InetAddress address) {
    return new BigInteger(1, address.getAddress());
  }
}
