package io.parley.api.tlog;

import io.parley.api.http.Cursor;
import io.parley.api.http.Paging;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.head.Evidence;
import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.head.HeadsState;
import io.parley.head.KeyNames;
import io.parley.head.PublicKeys;
import io.parley.merkle.Hash;
import io.parley.node.head.HeadService;
import io.parley.node.head.WitnessStatus;
import jakarta.json.JsonObjectBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Signed logs, keys and evidence, as clients see them. */
public final class TlogJson {
  private static final char LIST = 't';

  private TlogJson() {}

  /** A page of the logs that have a head, by origin. */
  public static JsonObjectBuilder logs(
      SignedLogs logs, @Nullable String limit, @Nullable String after) {
    int max = Paging.limit(limit);
    NavigableMap<String, Head> latest = new TreeMap<>();
    logs.heads()
        .state()
        .logs()
        .forEach(
            (origin, log) -> log.latest().ifPresent(head -> latest.put(origin.toString(), head)));
    String last = after == null ? "" : Cursor.decode(LIST, after);
    return Paging.first(
        max,
        List.copyOf(latest.tailMap(last, false).values()),
        head -> log(head, logs.entries()),
        head -> Cursor.encode(LIST, head.origin().toString()));
  }

  private static JsonObjectBuilder log(Head head, LogEntries entries) {
    HeadSignature signature = head.signature();
    return Json.object()
        .add("origin", head.origin().toString())
        .add("name", KeyNames.log(head.origin()))
        .add("vkey", signature.key().toString())
        .add("size", head.size())
        .add("firstIndex", entries.firstSequence(head.origin()))
        .add("root", head.root().hex())
        .add("signer", signature.signer())
        .add("role", Json.label(signature.role()))
        .add("witnesses", Json.strings(head.witnesses()))
        .add("unsigned", Math.max(0, entries.state().of(head.origin()).log().size() - head.size()));
  }

  /** The nodes' keys, each node's oldest first, and this node's outside witnesses. */
  public static JsonObjectBuilder keys(HeadService heads) {
    HeadsState state = heads.state();
    return Json.object()
        .add("items", Json.array(byNode(state), keys -> node(keys, state)))
        .add("witnesses", Json.array(heads.witnesses(), TlogJson::witness));
  }

  static List<PublicKeys> byNode(HeadsState state) {
    return state.keys().stream().sorted(Comparator.comparing(PublicKeys::node)).toList();
  }

  static boolean isCurrent(PublicKeys keys, HeadsState state) {
    return state.current(keys.node()).equals(Optional.of(keys));
  }

  private static JsonObjectBuilder node(PublicKeys keys, HeadsState state) {
    return Json.object()
        .add("node", keys.node())
        .add("log", keys.log().toString())
        .add("witness", keys.witness().toString())
        .add("current", isCurrent(keys, state));
  }

  private static JsonObjectBuilder witness(WitnessStatus witness) {
    JsonObjectBuilder json =
        Json.object().add("vkey", witness.key().toString()).add("url", witness.url().toString());
    Optional.ofNullable(witness.lastSuccess())
        .ifPresent(time -> json.add("lastSuccess", Times.rfc3339(Times.microsRoundedUp(time))));
    Optional.ofNullable(witness.error()).ifPresent(error -> json.add("error", error));
    return json.add("pendingLogs", witness.pendingLogs());
  }

  /** All evidence, the newest first. */
  public static JsonObjectBuilder evidence(HeadsState state) {
    return Json.object().add("items", Json.array(state.evidence(), TlogJson::finding));
  }

  private static JsonObjectBuilder finding(Evidence evidence) {
    return Json.object()
        .add("origin", evidence.origin().toString())
        .add("kind", Json.label(evidence.kind()))
        .add("peer", evidence.peer())
        .add("time", Times.rfc3339(evidence.time()))
        .add("detail", evidence.detail())
        .add(
            "heads",
            Json.strings(evidence.heads().stream().map(head -> head.note().toString()).toList()))
        .add("size", evidence.size())
        .add("foundRoot", evidence.foundRoot().hex())
        .add("proof", Json.strings(evidence.proof().stream().map(Hash::hex).toList()));
  }
}
