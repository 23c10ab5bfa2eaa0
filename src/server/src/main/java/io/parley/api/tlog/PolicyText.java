package io.parley.api.tlog;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.gossip.Peer;
import io.parley.head.HeadSignature;
import io.parley.head.HeadsState;
import io.parley.head.KeyNames;
import io.parley.head.PublicKeys;
import io.parley.node.head.HeadService;
import io.parley.node.head.WitnessStatus;
import io.parley.tlog.VerifierKey;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the keys that a node knows as a C2SP tlog-policy, for a user to review and keep. */
public final class PolicyText {
  private static final String GROUP = "parley/witnesses";

  private final StringJoiner lines = new StringJoiner("\n", "", "\n");
  private final HeadsState state;
  private final Set<String> peers = new TreeSet<>();
  private final Set<String> removed = new TreeSet<>();

  private PolicyText(HeadService heads) {
    state = heads.state();
    heads
        .peers()
        .forEach(peer -> (peer.state() == Peer.State.REMOVED ? removed : peers).add(peer.node()));
  }

  /**
   * The policy.
   *
   * @param quorum a number of witnesses, or {@code none}; by default, they and the writer are a
   *     majority of the nodes
   */
  public static String of(HeadService heads, @Nullable String quorum) {
    PolicyText policy = new PolicyText(heads);
    policy.lines.add("# Compare these keys with those of their owners, and keep this file.");
    policy.lines.add(
        "# A policy that you fetch with each receipt only repeats what the node claims.");
    policy.addNodeKeys();
    policy.addOtherLogKeys();
    policy.addQuorum(policy.addWitnesses(heads.witnesses()), quorum);
    return policy.lines.toString();
  }

  /** The lines that add the keys of these sites to a policy. */
  public static String ofSites(Map<String, List<String>> keys) {
    if (keys.isEmpty()) {
      return "";
    }
    StringJoiner lines = new StringJoiner("\n", "\n", "\n");
    lines.add("# Confirm these keys with the sites themselves, and not with headquarters.");
    keys.forEach((site, its) -> its.forEach(key -> lines.add("site " + site + " " + key)));
    return lines.toString();
  }

  private void addNodeKeys() {
    lines.add("\n# A node's key is trusted for all logs of that node.");
    for (PublicKeys keys : TlogJson.byNode(state)) {
      if (removed.contains(keys.node()) || !TlogJson.isCurrent(keys, state)) {
        lines.add("# No longer in use. Delete it if it may have been stolen:");
      }
      lines.add("log " + keys.log());
    }
    peers.stream()
        .filter(peer -> state.current(peer).isEmpty())
        .forEach(peer -> lines.add("# Missing: %s has not sent its keys yet.".formatted(peer)));
  }

  /**
   * Adds the keys that have signed a head, but that are not a known key of the node whose log it
   * is.
   */
  private void addOtherLogKeys() {
    Set<VerifierKey> nodeKeys =
        state.keys().stream().map(PublicKeys::log).collect(Collectors.toSet());
    Map<String, HeadSignature> others = new TreeMap<>();
    state
        .logs()
        .forEach(
            (origin, log) ->
                log.heads().stream()
                    .flatMap(head -> head.signatures().stream())
                    .filter(one -> one.key().type() == VerifierKey.Type.SIGNATURE)
                    .filter(
                        one -> !nodeKeys.contains(one.key().withName(KeyNames.node(origin.node()))))
                    .forEach(one -> others.put(one.key().toString(), one)));
    others.forEach((key, signature) -> lines.add("\n# " + meaning(signature)).add("log " + key));
  }

  private static String meaning(HeadSignature signature) {
    return signature.role() == HeadSignature.Role.CUSTODIAN
        ? "Custodian %s vouches that it holds this log, not for who wrote it."
            .formatted(signature.signer())
        : "The key in this log's heads. %s itself has not confirmed it to this node."
            .formatted(signature.signer());
  }

  /** Returns their names in the policy. */
  private Set<String> addWitnesses(List<WitnessStatus> outside) {
    Map<String, List<VerifierKey>> byName =
        Stream.concat(
                state.keys().stream()
                    .filter(keys -> !removed.contains(keys.node()))
                    .map(PublicKeys::witness),
                outside.stream().map(WitnessStatus::key))
            .distinct()
            .collect(Collectors.groupingBy(VerifierKey::name, TreeMap::new, Collectors.toList()));
    lines.add("\n# Witnesses. A node does not cosign its own logs.");
    byName.forEach(this::addWitness);
    return byName.keySet();
  }

  private void addWitness(String name, List<VerifierKey> keys) {
    if (keys.size() == 1) {
      lines.add("witness " + name + " " + keys.get(0));
      return;
    }
    lines.add(
        "# These keys count as one witness. Delete any that may have been stolen; the last is the newest:");
    StringJoiner members = new StringJoiner(" ");
    for (int i = 0; i < keys.size(); i++) {
      // No key's name contains a plus, so this name cannot collide with another witness's.
      String member = name + "+" + (i + 1);
      lines.add("witness " + member + " " + keys.get(i));
      members.add(member);
    }
    lines.add("group " + name + " any " + members);
  }

  private void addQuorum(Set<String> witnesses, @Nullable String quorumText) {
    int quorum =
        quorumText == null ? majority(witnesses.size()) : parseQuorum(quorumText, witnesses.size());
    lines.add("");
    if (quorum == 0) {
      lines.add("quorum none");
    } else {
      lines.add("group " + GROUP + " " + quorum + " " + String.join(" ", witnesses));
      lines.add("quorum " + GROUP);
    }
  }

  /**
   * The number of witnesses that form a majority together with the writer. Fails if fewer are
   * known, because missing keys must not weaken the policy.
   */
  private int majority(int known) {
    // With this node, there are peers + 1 nodes. A majority is half of them, rounded down, plus
    // one, and that one is the writer.
    int quorum = (peers.size() + 1) / 2;
    if (quorum > known) {
      throw new RequestException(
          ProblemKind.NOT_SIGNED,
          "A majority needs %d witnesses, but this node has the keys of %d; retry later, or set quorum"
              .formatted(quorum, known));
    }
    return quorum;
  }

  private static int parseQuorum(String text, int known) {
    if (text.equalsIgnoreCase("none")) {
      return 0;
    }
    if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) > known) {
      throw RequestException.invalid(
          "quorum: got %s, want none, or a whole number up to the %d known witnesses"
              .formatted(Quoted.of(text), known));
    }
    return Integer.parseInt(text);
  }
}
