package io.parley.client;

import io.parley.client.internal.group.MemberCalls;
import io.parley.client.internal.group.ProcessorOptions;
import io.parley.client.internal.group.StoredPartition;
import io.parley.client.internal.json.CheckingCodec;
import io.parley.client.internal.state.StateBytes;
import io.parley.client.internal.state.StateTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A partition's {@link State}s in memory, as the handler sees them. Two undo logs keep the earlier
 * values: one takes back an entry whose handler has failed, and the other a page that cannot be
 * finished before a checkpoint. For one thread.
 */
final class PartitionStates implements Partition {
  /** Limits the walk through a failure's causes, which may form a cycle. */
  private static final int MAX_CAUSES = 20;

  /** One key of one state. */
  private record Place(StateTable table, String key) {}

  /**
   * A declared state with its values.
   *
   * @param storedRoot its Merkle root in the last checkpoint, so that an upload can send only the
   *     changed chunks. It is empty for a new, empty or migrated state, which is uploaded whole
   */
  private record Held(State<?> state, StateTable table, String storedRoot) {}

  /**
   * The handler uses a state that it has not declared. That is a fault of the program, so it stops
   * the partition instead of parking the entry.
   */
  static final class UndeclaredException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    UndeclaredException(State<?> state) {
      super("The handler uses state " + state + ", which is not declared with states(...)");
    }
  }

  private final int number;
  private final long maxBytes;
  private final Map<String, Held> states = new TreeMap<>();

  /** The value that each changed key had when the page began; empty if the key did not exist. */
  private final Map<Place, Optional<byte[]>> beforePage = new HashMap<>();

  /** The same for the entry that is being handled. It joins {@link #beforePage} on success. */
  private Map<Place, Optional<byte[]>> beforeEntry = new HashMap<>();

  /** The thread that is inside the handler now, or null. */
  private @Nullable Thread handling;

  /** Throws if the stored states do not fit the declared ones. */
  PartitionStates(StoredPartition stored, ProcessorOptions options) {
    this.number = stored.restore().partition();
    this.maxBytes = stored.maxStateBytes();
    for (String name : stored.states().keySet()) {
      if (!options.states().containsKey(name) && !options.dropped().contains(name)) {
        throw new IllegalStateException(
            "State \""
                + name
                + "\" is stored but not declared; add it to states(...) or dropStates(...)");
      }
    }
    options.states().forEach((name, state) -> states.put(name, open(state, stored)));
  }

  /** Takes a state's stored values, and converts them if they are stored in another format. */
  private static <T> Held open(State<T> state, StoredPartition stored) {
    StoredPartition.Ref ref = stored.states().get(state.name());
    StateTable table = stored.table(state.name());
    if (ref == null || ref.format() == state.format()) {
      return new Held(state, table, table.bytes().root());
    }
    Function<byte[], T> decode = state.decoder(ref.format());
    StateTable migrated = new StateTable();
    try {
      table.forEach(
          (key, value) ->
              migrated.set(key, CheckingCodec.encodeReadable(decode.apply(value), state.codec())));
    } catch (RuntimeException e) {
      throw new IllegalStateException(
          "The migration of state \"%s\" from format %d failed: %s"
              .formatted(state.name(), ref.format(), e),
          e);
    }
    return new Held(state, migrated, "");
  }

  @Override
  public int number() {
    return number;
  }

  @Override
  public <T> Map<String, T> state(State<T> state) {
    requireHandling();
    Held held = states.get(state.name());
    if (held == null || held.state().format() != state.format()) {
      throw new UndeclaredException(state);
    }
    return new StateMap<>(this, held.table(), state.codec());
  }

  void requireHandling() {
    if (!Thread.currentThread().equals(handling)) {
      throw new IllegalStateException(
          "A partition's state can be used only by the handler's thread, while it handles an entry of that partition");
    }
  }

  void set(StateTable table, String key, byte @Nullable [] value) {
    beforeEntry.computeIfAbsent(new Place(table, key), _ -> Optional.ofNullable(table.get(key)));
    table.set(key, value);
  }

  /** Calls the handler. If that fails, undoes its changes and returns the failure. */
  @Nullable Throwable handle(Processor.Handler handler, Entry entry) {
    handling = Thread.currentThread();
    beforeEntry = new HashMap<>();
    try {
      handler.handle(entry, this);
      beforeEntry.forEach(beforePage::putIfAbsent);
      return null;
    } catch (Exception | AssertionError | StackOverflowError e) {
      undo(beforeEntry);
      return e;
    } finally {
      handling = null;
    }
  }

  /**
   * Throws if the failure is not the entry's fault, so that the entry must not be parked: an
   * interrupt, or an undeclared state.
   */
  static void rethrowUnlessCausedByEntry(Throwable failure) throws InterruptedException {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
      if (cause instanceof InterruptedException || Thread.interrupted()) {
        throw new InterruptedException("The handler was interrupted");
      }
      if (cause instanceof UndeclaredException undeclared) {
        throw undeclared;
      }
    }
  }

  void commitPage() {
    beforePage.clear();
  }

  void undoPage() {
    undo(beforePage);
  }

  private static void undo(Map<Place, Optional<byte[]>> log) {
    log.forEach((place, value) -> place.table().set(place.key(), value.orElse(null)));
    log.clear();
  }

  void requireWithinLimit() {
    long used = 0;
    for (Held held : states.values()) {
      used += held.table().usedBytes();
    }
    if (used > maxBytes) {
      throw new IllegalStateException(
          "Its states have %d bytes, over the limit of %d (parley.groups.max-state). Raise that setting, or keep less in the states"
              .formatted(used, maxBytes));
    }
  }

  /**
   * Uploads what has changed, and lists all states for a checkpoint.
   *
   * @param whole whether to assume that the node has none of the bytes
   */
  List<StoredPartition.Ref> upload(MemberCalls calls, boolean whole) throws InterruptedException {
    // requireWithinLimit() counts only the records, but an upload also has the gaps between them.
    // Compacting changes many chunks, so it is done only if the gaps break the limit or prevail.
    boolean overLimitWithGaps =
        states.values().stream().mapToLong(held -> held.table().bytes().size()).sum() > maxBytes;
    List<StoredPartition.Ref> refs = new ArrayList<>();
    for (Held held : states.values()) {
      if (overLimitWithGaps || held.table().isSparse()) {
        held.table().compact();
      }
      StateBytes bytes = held.table().bytes();
      String root = bytes.root();
      String base = whole ? "" : held.storedRoot();
      if (!root.isEmpty() && !root.equals(base)) {
        calls.upload(number, bytes, base);
      }
      refs.add(
          new StoredPartition.Ref(held.state().name(), held.state().format(), bytes.size(), root));
    }
    return refs;
  }

  void markStored() {
    states.values().forEach(held -> held.table().bytes().markStored());
    states.replaceAll(
        (name, held) -> new Held(held.state(), held.table(), held.table().bytes().root()));
  }
}
