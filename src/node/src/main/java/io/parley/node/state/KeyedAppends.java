package io.parley.node.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.persistence.IdempotentAnswer;
import io.parley.persistence.wipe.RequestHash;
import io.parley.replica.NewEntry;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** How an append's request and results are stored under an idempotency key. */
final class KeyedAppends {
  private static final String ERASED = "erased";

  private KeyedAppends() {}

  /**
   * Hashes a request, except for its writer. The hash covers the media types and the payloads. It
   * covers streams, keys and identities only if some entry is not {@link EventLog#isPlain plain},
   * and the hash is stored, so both forms must stay.
   */
  static Hash fingerprint(List<NewEntry> entries) {
    List<String> types = entries.stream().map(NewEntry::mediaType).toList();
    boolean alike = types.stream().allMatch(types.get(0)::equals);
    String head = alike ? types.get(0) : String.join("\n", types);
    List<Hash> hashes = new ArrayList<>();
    entries.forEach(entry -> hashes.add(Hash.sha256(entry.payload())));
    if (!entries.stream().allMatch(EventLog::isPlain)) {
      // The leading line break marks this form. No media type is empty, so the hashes of the fields
      // cannot be mistaken for those of more payloads.
      head = "\n" + head;
      entries.forEach(entry -> hashes.add(fields(entry)));
    }
    hashes.add(0, Hash.sha256(head.getBytes(UTF_8)));
    return RequestHash.of(
        Hash.sha256(hashes.stream().map(Hash::bytes).toArray(byte[][]::new)),
        entries.stream()
            .map(entry -> entry.mediaType() + " " + entry.stream() + " " + entry.payload().length)
            .collect(Collectors.joining("\n")));
  }

  private static Hash fields(NewEntry entry) {
    Hash identity = entry.identity();
    String key = Objects.requireNonNullElse(entry.attributes().key(), "");
    return Hash.sha256(
        String.join("\n", entry.stream(), key, identity == null ? "" : identity.hex())
            .getBytes(UTF_8));
  }

  /**
   * Encodes the results. New entries in a row are stored as a range, and otherwise each takes a
   * line.
   */
  static IdempotentAnswer stored(
      List<Appended> results, String key, Hash request, WriteBatch batch) {
    Appended first = results.get(0);
    // Each write of a commit takes the next timestamp. So a gap shows that another write lies
    // between two entries, and a range could not give their timestamps back.
    boolean inARow =
        results.get(results.size() - 1).timestamp() - first.timestamp() == results.size() - 1;
    String lines =
        inARow && results.stream().noneMatch(Appended::duplicate)
            ? ""
            : results.stream().map(KeyedAppends::line).collect(Collectors.joining("\n"));
    return new IdempotentAnswer(
        key,
        request,
        batch.current(),
        first.sequence(),
        results.size(),
        first.timestamp(),
        batch.now(),
        lines);
  }

  static List<Appended> results(IdempotentAnswer stored) {
    if (!stored.response().isEmpty()) {
      return stored.response().lines().map(KeyedAppends::parse).toList();
    }
    // One commit gives its writes consecutive timestamps.
    return LongStream.range(0, stored.count())
        .mapToObj(
            i -> new Appended(stored.origin(), stored.first() + i, stored.timestamp() + i, false))
        .toList();
  }

  /**
   * Encodes one result as "sequence timestamp status origin". The status is "false" for a new
   * entry, "true" for a duplicate, and "erased" for a duplicate of an erased entry. The class
   * {@code AnswerMover} parses these lines too.
   */
  private static String line(Appended one) {
    String status = one.erased() ? ERASED : Boolean.toString(one.duplicate());
    return one.sequence() + " " + one.timestamp() + " " + status + " " + one.origin();
  }

  private static Appended parse(String line) {
    String[] fields = line.split(" ", 4);
    return new Appended(
        Origin.parse(fields[3]),
        Long.parseLong(fields[0]),
        Long.parseLong(fields[1]),
        !fields[2].equals("false"),
        fields[2].equals(ERASED));
  }
}
