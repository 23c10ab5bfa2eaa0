package io.parley.tlog;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a policy file (C2SP tlog-policy). */
final class PolicyReader {
  /** Limits the depth of groups. */
  private static final int MAX_NAMES = 256;

  private final List<VerifierKey> logs = new ArrayList<>();
  private final List<VerifierKey> witnesses = new ArrayList<>();
  private final Map<String, Quorum> named = new HashMap<>();
  private final Map<String, List<VerifierKey>> sites = new HashMap<>();
  private final Set<String> grouped = new HashSet<>();
  private @Nullable Quorum quorum;

  Policy read(String text) {
    List<String> lines = Syntax.lines(text);
    for (int i = 0; i < lines.size(); i++) {
      try {
        line(
            Stream.of(lines.get(i).split(" ", -1))
                .takeWhile(word -> !word.isEmpty() && !word.startsWith("#"))
                .toList());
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
    Map<String, Policy> ofSites = new HashMap<>();
    sites.forEach(
        (name, keys) -> ofSites.put(name, new Policy(keys, List.of(), Quorum.NONE, Map.of())));
    return new Policy(logs, witnesses, quorum, ofSites);
  }

  private void line(List<String> words) {
    if (words.isEmpty()) {
      return;
    }
    switch (words.get(0)) {
      case "log" -> logs.add(key(words, 1, VerifierKey.Type.SIGNATURE, "log KEY [URL]"));
      case "witness" -> {
        VerifierKey key = key(words, 2, VerifierKey.Type.COSIGNATURE, "witness NAME KEY [URL]");
        witness(words.get(1), key);
      }
      case "site" -> {
        require(words.size() == 3, words, "site NAME KEY");
        VerifierKey key = key(words, 2, VerifierKey.Type.SIGNATURE, "site NAME KEY");
        sites.computeIfAbsent(words.get(1), first -> new ArrayList<>()).add(key);
      }
      case "group" -> {
        require(words.size() > 3, words, "group NAME COUNT MEMBERS");
        group(words.get(1), words.get(2), words.subList(3, words.size()));
      }
      case "quorum" -> {
        require(words.size() == 2, words, "quorum NAME or quorum none");
        require(quorum == null, words, "only one quorum");
        quorum = words.get(1).equals("none") ? Quorum.NONE : find(words.get(1));
      }
      default ->
          throw Syntax.invalid("keyword", words.get(0), "log, site, witness, group or quorum");
    }
  }

  private static VerifierKey key(List<String> words, int at, VerifierKey.Type type, String form) {
    boolean hasUrl = words.size() == at + 2;
    require(hasUrl || words.size() == at + 1, words, form);
    // A second key would be taken for the URL, and ignored.
    require(
        !hasUrl || !words.get(at + 1).matches("[^+]+\\+[0-9a-f]{8}\\+.{44}"),
        words,
        form + ", with one key");
    return Policy.require(VerifierKey.parse(words.get(at)), type);
  }

  private static void require(boolean holds, List<String> words, String want) {
    if (!holds) {
      throw Syntax.invalid(words.get(0), String.join(" ", words), want);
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
    int needed =
        switch (count) {
          case "any" -> 1;
          case "all" -> members.size();
          default -> count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : 0;
        };
    if (needed < 1 || needed > members.size()) {
      throw Syntax.invalid("count", count, "any, all or 1 to " + members.size());
    }
    for (String member : members) {
      if (!grouped.add(member)) {
        throw Syntax.invalid("member", member, "one that is in no group yet");
      }
    }
    define(new Quorum(name, null, needed, members.stream().map(this::find).toList()));
  }

  private void define(Quorum one) {
    if (one.name().equals("none") || named.putIfAbsent(one.name(), one) != null) {
      throw Syntax.invalid("name", one.name(), "one that is not defined yet");
    }
    if (named.size() > MAX_NAMES) {
      throw new IllegalArgumentException("more than " + MAX_NAMES + " witnesses and groups");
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
