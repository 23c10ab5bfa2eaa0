package io.parley.node.writer;

import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.persistence.IdempotentAnswer;
import io.parley.persistence.IdempotentAnswers;
import io.parley.persistence.KeyedStore;
import io.parley.replica.Cell;
import io.parley.replica.CellKind;
import io.parley.replica.Changes;
import io.parley.replica.CheckpointCells;
import io.parley.replica.Entry;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Restamping;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The replica's store. It commits idempotent answers in the same transaction as their batch. */
public final class NodeStore implements Store {
  private final KeyedStore store;
  private final VisibleOrigins visible;
  private final Map<String, IdempotentAnswer> answers = new LinkedHashMap<>();

  private static final long NOT_COUNTED = -1;
  private long stored = NOT_COUNTED;
  private int added;
  private @Nullable WriteBatch batch;
  private CompletedCheckpoints completed = new CompletedCheckpoints(CheckpointCells.EMPTY);

  /** Wraps the database store. */
  public NodeStore(KeyedStore store) {
    this.store = store;
    this.visible = new VisibleOrigins(store);
  }

  /**
   * The origins' states, covering every named cell that was read so far. Any thread may call it.
   */
  public OriginMap<OriginState> visibleOrigins() {
    return visible.get();
  }

  /**
   * The answer under this key, from this batch or an earlier one. Only the writer may call this.
   */
  public Optional<IdempotentAnswer> answer(String key, WriteBatch of) {
    follow(of);
    IdempotentAnswer staged = answers.get(key);
    if (staged != null) {
      return Optional.of(staged);
    }
    return store.answers().find(key);
  }

  /**
   * The number of remembered answers, including this batch's. They are counted once after a start
   * or a failure. Only the writer may call this.
   */
  public long answers(WriteBatch of) {
    follow(of);
    if (stored == NOT_COUNTED) {
      stored = store.answers().count();
    }
    return stored + added;
  }

  /** See {@link IdempotentAnswers#forget}. */
  public int forget(long createdMicros, int max) {
    int forgotten = store.answers().forget(createdMicros, max);
    stored = stored == NOT_COUNTED ? NOT_COUNTED : stored - forgotten;
    return forgotten;
  }

  /** Remembers an answer if the batch commits. Only the writer may call this. */
  public void remember(IdempotentAnswer answer, WriteBatch of) {
    follow(of);
    // A write may change no cell, as with a maximum that is high enough.
    of.requireCommit();
    if (answers.put(answer.key(), answer) == null) {
      added++;
    }
  }

  /** Like {@link WriteBatch#together}, but a failure also rolls back the remembered answers. */
  public void together(WriteBatch of, Runnable operations) {
    follow(of);
    Map<String, IdempotentAnswer> before = new LinkedHashMap<>(answers);
    int addedBefore = added;
    try {
      of.together(operations);
    } catch (RuntimeException e) {
      answers.clear();
      answers.putAll(before);
      added = addedBefore;
      throw e;
    }
  }

  /** Discards answers left over from an abandoned batch. */
  private void follow(WriteBatch of) {
    if (batch != of) {
      begin(of);
    }
  }

  private void begin(@Nullable WriteBatch next) {
    answers.clear();
    added = 0;
    batch = next;
  }

  @Override
  public void write(Changes changes) {
    List<IdempotentAnswer> staged = List.copyOf(answers.values());
    long after = stored == NOT_COUNTED ? NOT_COUNTED : stored + added;
    begin(null);
    CompletedCheckpoints.Step step = completed.step(changes);
    visible.writing(changes);
    store.write(changes, staged, step.changes());
    visible.written();
    completed = step.after();
    stored = after;
  }

  @Override
  public void restamp(Restamping restamping) {
    store.restamp(restamping);
  }

  @Override
  public void probe(int bytes) {
    store.probe(bytes);
  }

  @Override
  public Contents load() {
    Contents contents = store.load();
    visible.loaded(contents.states());
    // Drop an abandoned batch's answers here, because the next batch may never look one up.
    begin(null);
    stored = NOT_COUNTED;
    completed = new CompletedCheckpoints(CheckpointCells.of(contents.checkpoints()));
    return contents;
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
    return store.named(kind, name);
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name, Origin origin) {
    return store.named(kind, name, origin);
  }

  @Override
  public List<Cell> cells(Origin origin, long after, long upTo, int max, long bytes) {
    return store.cells(origin, after, upTo, max, bytes);
  }

  @Override
  public List<Entry> entries(Origin origin, long after, long upTo, int max, long bytes) {
    return store.entries(origin, after, upTo, max, bytes);
  }

  @Override
  public List<NamedCell> named(Origin origin, long after, long upTo, int max, long bytes) {
    return store.named(origin, after, upTo, max, bytes);
  }

  @Override
  public long earliest(Origin origin, long after) {
    return store.earliest(origin, after);
  }
}
