package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import io.parley.tlog.Leaf;
import io.parley.tlog.Policy;
import io.parley.tlog.ProvedEntry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Says what a verified receipt proves. */
final class ReceiptSummary {
  private static final int MAX_SHOWN_BYTES = 200;

  private final List<String> lines = new ArrayList<>();

  private ReceiptSummary(ProvedEntry entry) {
    Leaf leaf = entry.leaf();
    Policy.Verified signed = entry.signed();
    lines.add("proved: entry %s of %s".formatted(leaf.sequence(), signed.head().name()));
    add("stream", leaf.stream());
    add("time", Instant.EPOCH.plus(leaf.timestamp(), ChronoUnit.MICROS) + " (of the append)");
    add("writer", entry.writer());
    add("key", entry.key());
    add("id", entry.id());
    add(
        "source",
        entry.sourceSequence() == 0
            ? entry.source()
            : entry.source() + ", number " + entry.sourceSequence());
    add("copy of", entry.copyOf());
    add("type", "%s, %s bytes".formatted(leaf.mediaType(), leaf.size()));
    byte[] payload = entry.payload();
    if (payload == null) {
      add("body", "not in this receipt, so payload, writer and key are not proved");
    } else {
      add("payload", shortText(payload));
      add("sha256", Hash.sha256(payload));
    }
    add("head", "%s entries, root %s".formatted(signed.head().size(), signed.head().root()));
    add("signed by", signed.key());
    signed
        .witnesses()
        .forEach(witness -> add("witness", witness.name() + " at " + time(witness.seconds())));
    if (signed.witnesses().isEmpty()) {
      add("witness", "none checked");
    }
  }

  static List<String> of(ProvedEntry entry) {
    return new ReceiptSummary(entry).lines;
  }

  private void add(String label, @Nullable Object value) {
    if (value != null) {
      lines.add("  %-10s %s".formatted(label, value));
    }
  }

  private static @Nullable String shortText(byte[] payload) {
    String text = new String(payload, UTF_8);
    return payload.length <= MAX_SHOWN_BYTES && Arrays.equals(payload, text.getBytes(UTF_8))
        ? text
        : null;
  }

  private static String time(long seconds) {
    return seconds > Instant.MAX.getEpochSecond()
        ? "second " + seconds
        : Instant.ofEpochSecond(seconds).toString();
  }
}
