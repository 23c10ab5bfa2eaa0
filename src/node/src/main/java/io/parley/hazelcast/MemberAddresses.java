package io.parley.hazelcast;

import com.hazelcast.config.TcpIpConfig;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives Hazelcast the addresses of the other members. A name stands for all its addresses;
 * Hazelcast itself would use only one. Names are resolved whenever Hazelcast looks for members: at
 * the start, then every few seconds. Thread-safe.
 */
final class MemberAddresses extends TcpIpConfig {
  private static final Logger LOG = System.getLogger(MemberAddresses.class.getName());

  /** The prefix for a name that may not resolve yet. */
  private static final String LATE_DNS_PREFIX = "dns:";

  private static final Pattern HOST_PORT = Pattern.compile("\\[?([^\\[\\]]+?)]?(?::(\\d+))?");

  /** Finds the addresses of a name; {@link InetAddress#getAllByName}. */
  @FunctionalInterface
  interface Resolver {
    InetAddress[] addresses(String name) throws UnknownHostException;
  }

  private final HazelcastSettings settings;
  private final Resolver resolver;

  /** For each configured member, its addresses at the last lookup; empty if it had none. */
  private final Map<String, List<String>> found = new HashMap<>();

  private boolean hidden;
  private volatile int nodes = 1;

  MemberAddresses(HazelcastSettings settings) {
    this(settings, InetAddress::getAllByName);
  }

  MemberAddresses(HazelcastSettings settings, Resolver resolver) {
    this.settings = settings;
    this.resolver = resolver;
    setEnabled(true);
  }

  /** Sets whether to hide all addresses from Hazelcast. */
  synchronized void hide(boolean hide) {
    hidden = hide;
  }

  @Override
  public List<String> getMembers() {
    List<String> all =
        settings.members().stream().flatMap(member -> lookUp(member).stream()).distinct().toList();
    synchronized (this) {
      nodes = count(all);
      return hidden ? List.of() : all;
    }
  }

  /** The least number of nodes that the members stood for when they were last resolved. */
  int nodes() {
    return nodes;
  }

  /** Returns the least number of nodes that these addresses can belong to, including this node. */
  private int count(List<String> addresses) {
    // A node may have an IPv4 and an IPv6 address, so only the larger family counts. Each name
    // without an address counts as a node.
    int v6 = (int) addresses.stream().filter(address -> address.startsWith("[")).count();
    int unresolved = (int) found.values().stream().filter(List::isEmpty).count();
    // If this node is not in the list and others are, there are at least two nodes. It is not
    // simply added, because it may be listed under an address that it does not know.
    boolean listed = addresses.contains(own()) || addresses.contains(settings.advertised());
    return Math.max(
        Math.max(v6, addresses.size() - v6) + unresolved, listed || others().isEmpty() ? 1 : 2);
  }

  private String own() {
    return MemberConfig.number(settings.bindAddress()) + ":" + settings.port();
  }

  /** Resolves a name outside the lock, because a lookup may take seconds. */
  private List<String> lookUp(String member) {
    boolean late = member.startsWith(LATE_DNS_PREFIX);
    Matcher parts = HOST_PORT.matcher(late ? member.substring(LATE_DNS_PREFIX.length()) : member);
    if (!parts.matches()) {
      throw new IllegalArgumentException("member: got " + member + ", want host:port");
    }
    String port = parts.group(2) == null ? Integer.toString(settings.port()) : parts.group(2);
    List<String> addresses;
    try {
      addresses =
          Arrays.stream(resolver.addresses(parts.group(1))).map(a -> text(a, port)).toList();
    } catch (UnknownHostException e) {
      addresses = List.of();
    }
    List<String> before;
    synchronized (this) {
      before = found.put(member, addresses);
    }
    if (!addresses.equals(before)) {
      Level level = addresses.isEmpty() && !late ? Level.WARNING : Level.DEBUG;
      String text =
          addresses.isEmpty()
              ? "parley.hazelcast.members: {0} has no address in DNS. Check the name; the node keeps looking it up"
              : "parley.hazelcast.members: {0} is {1}";
      LOG.log(level, text, member, addresses);
    }
    return addresses;
  }

  private static String text(InetAddress address, String port) {
    String host = address.getHostAddress();
    return (address instanceof Inet6Address ? "[" + host + "]" : host) + ":" + port;
  }

  /** The configured members, except entries that refer only to this member. */
  synchronized List<String> others() {
    String own = own();
    return settings.members().stream()
        .filter(member -> !member.equals(own) && !member.equals(settings.advertised()))
        .filter(member -> !found.getOrDefault(member, List.of()).equals(List.of(own)))
        .toList();
  }
}
