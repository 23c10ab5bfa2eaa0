package io.parley.node.state;

import io.parley.node.config.Limit;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.persistence.StoredKeys;
import io.parley.replica.CellKind;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.WriteBatch;
import java.util.Optional;

/**
 * How much callers may store at this node. A change that adds no name and no bytes always works.
 *
 * @param names limits counters (once for each node that counts) and registers that hold a value
 * @param bytes limits the total stored size
 * @param keys limits the remembered idempotency keys, and apart from them the lanes
 * @param streams limits the streams besides the default one
 * @param userStreams limits the streams that one restricted user has created
 * @param userGroups limits its groups
 */
public record StorageLimits(
    Limit names, Limit bytes, Limit keys, Limit streams, Limit userStreams, Limit userGroups) {
  /** The size of a row and its index entries, as counted in a cell's weight. */
  private static final int ROW_BYTES = 100;

  /** Limits that leave restricted users all of the node's. */
  public StorageLimits(Limit names, Limit bytes, Limit keys, Limit streams) {
    this(names, bytes, keys, streams, streams, Limit.fixed("groups", Long.MAX_VALUE));
  }

  /** The limits of this node's settings. */
  public static StorageLimits of(Settings settings) {
    int userStreams = settings.get(LimitSettings.USER_LOG_STREAMS);
    return new StorageLimits(
        Limit.of("names", settings, LimitSettings.MAX_NAMES),
        Limit.of("bytes stored", settings, LimitSettings.MAX_BYTES),
        Limit.of("idempotency keys", settings, LimitSettings.MAX_KEYS),
        Limit.of("streams", settings, LimitSettings.MAX_LOG_STREAMS),
        new Limit(
            "streams of this user",
            userStreams > 0
                ? userStreams
                : Math.max(1, settings.get(LimitSettings.MAX_LOG_STREAMS) / 10),
            LimitSettings.USER_LOG_STREAMS.name()),
        Limit.of("groups of this user", settings, LimitSettings.USER_GROUPS));
  }

  /** These limits, with the stored responses counted towards {@link #bytes}. */
  public StorageLimits counting(StoredKeys stored) {
    Limit withResponses = bytes.counting(() -> stored.usage().bytes());
    return new StorageLimits(names, withResponses, keys, streams, userStreams, userGroups);
  }

  void requireForEntries(WriteBatch batch, long payloadBytes) {
    bytes.require(batch.usage().bytes(), payloadBytes);
  }

  /** Checks the limits for a new name. Any node can always change an existing name. */
  void requireForName(WriteBatch batch, CellKind<?> kind, String name) {
    boolean fits =
        names.admits(batch.usage().names(), 1) && bytes.admits(batch.usage().bytes(), ROW_BYTES);
    if (!fits && batch.named(kind, name).stream().noneMatch(NamedCell::live)) {
      requireForName(batch, ROW_BYTES);
    }
  }

  /**
   * @param present the current cell, which may be a deletion
   */
  void requireForRegister(WriteBatch batch, Optional<RegisterCell> present, long valueBytes) {
    byte[] old = present.map(RegisterCell::value).orElse(null);
    requireForValue(batch, old == null, valueBytes - (old == null ? 0 : old.length));
  }

  /**
   * @param added whether the value replaces none
   * @param growth its bytes, less those that it replaces
   */
  void requireForValue(WriteBatch batch, boolean added, long growth) {
    if (added) {
      requireForName(batch, growth + ROW_BYTES);
    } else if (growth > 0) {
      bytes.require(batch.usage().bytes(), growth);
    }
  }

  /** Deleting an unknown name frees nothing, and adds a tombstone until all peers have it. */
  void requireForDeletion(WriteBatch batch, Optional<RegisterCell> present) {
    if (present.isEmpty()) {
      bytes.require(batch.usage().bytes(), ROW_BYTES);
    }
  }

  private void requireForName(WriteBatch batch, long more) {
    names.require(batch.usage().names(), 1);
    bytes.require(batch.usage().bytes(), more);
  }
}
