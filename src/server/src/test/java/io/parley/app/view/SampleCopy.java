package io.parley.app.view;

import io.parley.crdt.Origin;
import io.parley.replica.EntryAttributes;
import io.parley.replica.internal.Provenance;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes an entry look like a copy from a site. Its proof is not a real one. */
@NullMarked
public final class SampleCopy {
  public static final Origin ORIGIN = new Origin("till", 7);

  /** When the original was first written. Its site wrote it again a day later. */
  public static final Instant WRITTEN = Instant.parse("2020-01-05T10:00:00Z");

  private SampleCopy() {}

  public static EntryAttributes from(String site, @Nullable String key) {
    long time = ChronoUnit.MICROS.between(Instant.EPOCH, WRITTEN);
    Provenance from =
        new Provenance(site, ORIGIN, 41, time + 86_400_000_000L, time, -5, new byte[] {1});
    return new EntryAttributes(key, null, "site:" + site, null, null, from);
  }
}
