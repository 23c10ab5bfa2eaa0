package io.parley.hazelcast;

import com.hazelcast.cluster.Member;
import io.parley.gossip.Protocol;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tracks which nodes are members and reports changes to an observer. It compares the whole
 * membership each time. So it stays correct if events are reordered or missing, as when clusters
 * merge. Thread-safe.
 */
final class Members {
  /** The member's attribute that holds its node id. */
  static final String NODE_ATTRIBUTE = "parley.node";

  /**
   * The member's attribute that holds its protocol, as a range such as "20-20". The form never
   * changes, so that any two nodes can name each other's version.
   */
  static final String PROTOCOL_ATTRIBUTE = "parley.protocol";

  static final String OWN_PROTOCOL = Protocol.VERSION + "-" + Protocol.VERSION;

  private static final Pattern RANGE = Pattern.compile("\\d+-(\\d{1,9})");

  /** The member's attribute that holds the address of its API. */
  static final String HTTP_ATTRIBUTE = "parley.http";

  private static final Logger LOG = System.getLogger(Members.class.getName());

  private final String self;
  private final List<MembershipObserver> observers = new ArrayList<>();

  /** By node id, the address of each other member that states this id, oldest member first. */
  private Map<String, Map<UUID, String>> addresses = Map.of();

  /** By node id, the protocol version of each other member. */
  private volatile Map<String, Integer> others = Map.of();

  private volatile Map<String, String> httpAddresses = Map.of();
  private Set<String> duplicates = Set.of();
  private volatile boolean second;

  Members(String self) {
    this.self = self;
  }

  synchronized void subscribe(MembershipObserver observer) {
    observers.add(observer);
  }

  /** The node ids of the other members. */
  Set<String> others() {
    return others.keySet();
  }

  /** Whether the node is a member that speaks this node's protocol. */
  boolean isCompatible(String node) {
    return others.getOrDefault(node, 0) == Protocol.VERSION;
  }

  /** The version that a member states; 0 if it states none. */
  private static int protocol(Member member) {
    Matcher range = RANGE.matcher(String.valueOf(member.getAttribute(PROTOCOL_ATTRIBUTE)));
    return range.matches() ? Integer.parseInt(range.group(1)) : 0;
  }

  Map<String, String> httpAddresses() {
    return httpAddresses;
  }

  /** The node ids that several members state now. */
  synchronized Set<String> duplicates() {
    return duplicates;
  }

  /** Whether an older member has this node's id. */
  boolean second() {
    return second;
  }

  /**
   * Takes the membership as it is now.
   *
   * @param members in join order
   */
  synchronized void update(Set<Member> members) {
    Map<String, Map<UUID, String>> now = new TreeMap<>();
    Map<String, Integer> speaking = new TreeMap<>();
    Map<String, String> http = new HashMap<>();
    for (Member member : members) {
      String node = member.getAttribute(NODE_ATTRIBUTE);
      if (node != null && !(member.localMember() && node.equals(self))) {
        now.computeIfAbsent(node, n -> new LinkedHashMap<>())
            .put(
                member.getUuid(),
                member.getAddress().getHost() + ":" + member.getAddress().getPort());
        http.putIfAbsent(node, Objects.requireNonNullElse(member.getAttribute(HTTP_ATTRIBUTE), ""));
        speaking.putIfAbsent(node, protocol(member));
      }
    }
    Map<String, Map<UUID, String>> before = addresses;
    addresses = now;
    httpAddresses = Map.copyOf(http);
    speaking.remove(self);
    others = Map.copyOf(speaking);
    List<Consumer<MembershipObserver>> changes = new ArrayList<>();
    now.forEach((node, at) -> compare(node, before.getOrDefault(node, Map.of()), at, changes));
    duplicates =
        now.entrySet().stream()
            .filter(e -> e.getKey().equals(self) || e.getValue().size() > 1)
            .map(Map.Entry::getKey)
            .collect(Collectors.toUnmodifiableSet());
    boolean wasSecond = second;
    second =
        members.stream()
            .filter(member -> self.equals(member.getAttribute(NODE_ATTRIBUTE)))
            .findFirst()
            .map(first -> !first.localMember())
            .orElse(false);
    if (second != wasSecond) {
      // Report this first, so that a node with a duplicate id never finishes joining.
      changes.add(0, observer -> observer.secondOfItsId(!wasSecond));
    }

    before.keySet().stream()
        .filter(node -> !node.equals(self) && !now.containsKey(node))
        .forEach(node -> changes.add(observer -> observer.nodeDown(node)));
    changes.forEach(this::tell);
  }

  private void compare(
      String node,
      Map<UUID, String> before,
      Map<UUID, String> now,
      List<Consumer<MembershipObserver>> changes) {
    now.forEach(
        (uuid, address) -> {
          if (!before.containsKey(uuid) && (node.equals(self) || now.size() > 1)) {
            changes.add(observer -> observer.duplicateNodeId(node, address));
          }
        });
    // Of several members with one id, the oldest is the node. The node is reported as up again
    // whenever one of them comes or goes, so that the observer forgets what a duplicate has said.
    if (!node.equals(self) && !now.keySet().equals(before.keySet())) {
      String address = now.values().iterator().next();
      int protocol = others.getOrDefault(node, 0);
      changes.add(
          protocol == Protocol.VERSION
              ? observer -> observer.nodeUp(node, address)
              : observer -> observer.nodeIncompatible(node, address, protocol));
    }
  }

  private void tell(Consumer<MembershipObserver> change) {
    try {
      observers.forEach(change);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "The membership's observer failed", e);
    }
  }
}
