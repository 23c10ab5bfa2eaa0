package io.parley.node;

import io.parley.archive.ArchiveReader;
import io.parley.node.config.Settings;
import io.parley.node.group.GroupLag;
import io.parley.node.group.GroupService;
import io.parley.node.group.Overruns;
import io.parley.node.group.PollService;
import io.parley.node.retention.RetentionService;
import io.parley.node.state.ArchivedRepeats;
import io.parley.node.state.BatchService;
import io.parley.node.state.CellService;
import io.parley.node.state.CounterService;
import io.parley.node.state.ElementService;
import io.parley.node.state.EventLog;
import io.parley.node.state.FeedService;
import io.parley.node.state.RegisterService;
import io.parley.node.state.StorageLimits;
import io.parley.node.state.StreamService;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Writes;
import io.parley.persistence.StoredKeys;
import io.parley.replica.LogIndex;
import io.parley.replica.Store;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The services of the replicated data, on a server or in the in-memory cluster. */
public record DataServices(
    Settings settings,
    StorageLimits limits,
    EventLog log,
    WholeLog wholeLog,
    FeedService feed,
    StreamService streams,
    CellService cells,
    CounterService counters,
    RegisterService registers,
    ElementService elements,
    BatchService batches,
    GroupService groups,
    PollService polls,
    GroupLag groupLag,
    Overruns overruns,
    RetentionService retention) {

  /** Creates the services over one writer, its store, and the node's time in microseconds. */
  public static DataServices of(
      Settings settings,
      Writes writer,
      Store store,
      LogIndex index,
      StoredKeys keys,
      LongSupplier time) {
    return of(settings, writer, store, index, keys, time, null);
  }

  /** The same, with reads that go through to an archive. */
  public static DataServices of(
      Settings settings,
      Writes writer,
      Store store,
      LogIndex index,
      StoredKeys keys,
      LongSupplier time,
      @Nullable ArchiveReader archive) {
    Writes appends = archive == null ? writer : new ArchivedRepeats(writer, index, archive);
    WholeLog whole = new WholeLog(writer, store, index, archive);
    StorageLimits limits = StorageLimits.of(settings).counting(keys);
    CellService cells = new CellService(writer, store, limits);
    EventLog log = new EventLog(appends, index, keys, limits);
    return new DataServices(
        settings,
        limits,
        log,
        whole,
        new FeedService(writer, store, whole),
        new StreamService(store, index, () -> writer.state().current()),
        cells,
        new CounterService(writer, cells),
        new RegisterService(store, limits, time),
        new ElementService(writer, store, limits, time),
        new BatchService(appends),
        new GroupService(cells, store, whole, limits.userGroups(), time),
        new PollService(writer, store, whole.index()),
        new GroupLag(writer, whole),
        new Overruns(store),
        new RetentionService(writer, store, whole, time));
  }
}
