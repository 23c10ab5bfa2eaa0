package io.parley.cli.signer;

import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.Provenance;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The fields of a copy, which a dishonest headquarters may change before it signs them. */
@NullMarked
final class CopyDraft {
  String stream;
  String mediaType;
  byte[] payload;
  @Nullable String key;
  @Nullable Identity identity;
  @Nullable String writer;
  @Nullable Hash fingerprint;
  String site;
  long timestamp;
  long time;
  byte[] proof;
  private final Provenance from;

  private CopyDraft(Entry copy) {
    EntryAttributes its = copy.attributes();
    from = Objects.requireNonNull(its.from());
    stream = copy.stream();
    mediaType = copy.mediaType();
    payload = copy.payload();
    key = its.key();
    identity = its.identity();
    writer = its.writer();
    fingerprint = its.fingerprint();
    site = from.site();
    timestamp = from.timestamp();
    time = from.time();
    proof = from.proof();
  }

  static NewEntry changed(Entry copy, Consumer<CopyDraft> change) {
    CopyDraft draft = new CopyDraft(copy);
    change.accept(draft);
    return draft.entry();
  }

  private NewEntry entry() {
    Provenance claimed =
        new Provenance(site, from.origin(), from.sequence(), timestamp, time, from.skew(), proof);
    return new NewEntry(
        stream,
        mediaType,
        payload,
        new EntryAttributes(key, identity, writer, fingerprint, null, claimed));
  }
}
