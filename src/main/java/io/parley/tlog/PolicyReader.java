package io.parley.tlog;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a policy file (C2SP tlog-policy). */
final class PolicyReader {
  /** Limits the depth of groups. */
  private static final int MAX_NAMES = 256;

  private final List<VerifierKey> logs = new ArrayList<>();
  private final List<VerifierKey> witnesses = new ArrayList<>();
  private final Map<String, Quorum> named = new HashMap<>();
  private final Set<String> grouped = new HashSet<>();
  private @Nullable Quorum quorum;

  Policy read(String text) {
    List<String> lines = Syntax.file(text).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      try {
        line(lines.get(i).replaceFirst("(^|\\s)#.*", "").strip());
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("policy, line " + (i + 1) + ": " + e.getMessage(), e);
      }
    }
    if (logs.isEmpty()) {
      throw new IllegalArgumentException("policy: got no line \"log KEY\", want at least one");
    }
    if (quorum == null) {
      throw new IllegalArgumentException(
          "policy: got no quorum, want a line \"quorum NAME\" or \"quorum none\"");
    }
    return new Policy(logs, witnesses, quorum);
  }

  private void line(String line) {
    List<String> words = List.of(line.split("\\s+", -1));
    int count = words.size();
    if (words.get(0).equals("log") && (count == 2 || count == 3)) {
      logs.add(Policy.require(VerifierKey.parse(words.get(1)), VerifierKey.Type.SIGNATURE));
    } else if (words.get(0).equals("witness") && (count == 3 || count == 4)) {
      witness(
          words.get(1),
          Policy.require(VerifierKey.parse(words.get(2)), VerifierKey.Type.COSIGNATURE));
    } else if (words.get(0).equals("group") && count > 3) {
      group(words.get(1), words.get(2), words.subList(3, count));
    } else if (words.get(0).equals("quorum") && count == 2 && quorum == null) {
      quorum = words.get(1).equals("none") ? Quorum.NONE : find(words.get(1));
    } else if (!line.isEmpty()) {
      throw Syntax.invalid(
          "line", line, "log KEY, witness NAME KEY, group NAME COUNT MEMBERS, or one quorum NAME");
    }
  }

  private void witness(String name, VerifierKey key) {
    if (witnesses.stream().anyMatch(one -> Arrays.equals(one.publicKey(), key.publicKey()))) {
      throw Syntax.invalid("witness", name, "one whose key no other witness has");
    }
    witnesses.add(key);
    define(new Quorum(name, key, 1, List.of()));
  }

  private void group(String name, String count, List<String> members) {
    long needed =
        count.equals("any")
            ? 1
            : count.equals("all") ? members.size() : Syntax.number("count", count);
    if (needed < 1 || needed > members.size()) {
      throw Syntax.invalid("count", count, "any, all or 1 to " + members.size());
    }
    for (String member : members) {
      if (!grouped.add(member)) {
        throw Syntax.invalid("member", member, "one that is in no group yet");
      }
    }
    define(new Quorum(name, null, (int) needed, members.stream().map(this::find).toList()));
  }

  private void define(Quorum one) {
    if (one.name().equals("none")
        || named.size() == MAX_NAMES
        || named.putIfAbsent(one.name(), one) != null) {
      throw Syntax.invalid("name", one.name(), "a new one, and at most " + MAX_NAMES + " names");
    }
  }

  private Quorum find(String name) {
    Quorum found = named.get(name);
    if (found == null) {
      throw Syntax.invalid("name", name, "a witness or group that is defined above");
    }
    return found;
  }
}
