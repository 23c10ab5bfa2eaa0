package io.parley.node.config;

import io.parley.crdt.Origin;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Who a node is, and where it and the others listen. */
public final class MemberSettings {
  private static final Pattern HOST_PORT =
      Pattern.compile("[^\\s:,]+(:\\d{1,5})?|\\[[0-9a-fA-F:.]+](:\\d{1,5})?");

  /** Who this node is. */
  public static final Setting<String> NODE_ID =
      new Setting<>(
          "parley.node-id",
          "",
          "1 to 64 of A-Z a-z 0-9 . _ -, the first a letter or digit; unique in the cluster",
          "This node's name. If unset, the node uses the host's name without its domain.",
          text -> text.isEmpty() ? "" : Origin.requireNodeId(text));

  /** The group of nodes that belong together. */
  public static final Setting<String> CLUSTER_NAME =
      text(
          "parley.hazelcast.cluster-name",
          "parley",
          "The cluster's name. Members connect only if they have the same cluster name.");

  /** Where the member listens. */
  public static final Setting<String> BIND =
      text(
          "parley.hazelcast.bind",
          "127.0.0.1",
          "The only address on which this node's member listens. Change it if other nodes"
              + " run on other machines. An address other than loopback requires a cluster secret"
              + " or certificate.");

  /** The member's port. */
  public static final Setting<Integer> PORT =
      Setting.number(
          "parley.hazelcast.port",
          5701,
          1,
          65_535,
          "",
          "The TCP port of this node's Hazelcast member.");

  /** Where the others are. */
  public static final Setting<List<String>> MEMBERS =
      new Setting<>(
          "parley.hazelcast.members",
          "",
          "host:port or dns:name, several separated by commas; an IPv6 address in brackets",
          "The addresses of the other members. The list may include this node. A host name"
              + " stands for all its addresses, and is looked up again while members are missing."
              + " Put dns: before a name that may not resolve yet. An address without a port uses"
              + " this node's port. If the list is empty, the node runs alone.",
          MemberSettings::members);

  /** Where others reach the member. */
  public static final Setting<String> ADVERTISED =
      new Setting<>(
          "parley.hazelcast.advertised",
          "",
          "host:port",
          "The address at which other nodes reach this node's member. Set it if the member"
              + " listens on a different address, as it does behind NAT.",
          text -> {
            Setting.require(text.isEmpty() || HOST_PORT.matcher(text).matches(), "host:port");
            return text;
          });

  static final List<Setting<?>> ALL =
      List.of(NODE_ID, CLUSTER_NAME, BIND, PORT, MEMBERS, ADVERTISED);

  private MemberSettings() {}

  private static Setting<String> text(String name, String defaultValue, String purpose) {
    String allowed = "1 to 255 printable ASCII characters without spaces";
    return new Setting<>(
        name,
        defaultValue,
        allowed,
        purpose,
        text -> {
          Setting.require(text.matches("[!-~]{1,255}"), allowed);
          return text;
        });
  }

  private static List<String> members(String text) {
    if (text.isEmpty()) {
      return List.of();
    }
    List<String> members = Arrays.stream(text.split(",", -1)).map(String::strip).toList();
    for (String member : members) {
      Setting.require(
          HOST_PORT.matcher(member.replaceFirst("^dns:", "")).matches(), "host:port or dns:name");
    }
    return members;
  }
}
