package io.parley.app;

import io.parley.app.correction.service.CorrectionService;
import io.parley.app.erasure.service.LateRows;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.service.RestoreWatch;
import io.parley.app.sink.service.Rewinds;
import io.parley.app.sink.service.SinkPorts;
import io.parley.app.sink.service.SinkStatus;
import io.parley.app.sink.service.SinkTask;
import io.parley.app.sink.service.Sinks;
import io.parley.app.site.service.LinkPorts;
import io.parley.app.site.service.TransferTask;
import io.parley.app.site.service.Transfers;
import io.parley.app.site.service.hub.Sites;
import io.parley.app.statement.service.StatementTask;
import io.parley.app.statement.service.Statements;
import io.parley.app.statement.service.VoidedEvents;
import io.parley.app.threshold.service.Notifier;
import io.parley.app.threshold.service.ThresholdTask;
import io.parley.app.threshold.service.Thresholds;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewTask;
import io.parley.app.view.service.Views;
import io.parley.node.Component;
import io.parley.node.Components;
import io.parley.node.DataServices;
import io.parley.node.Platform;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Writes;
import io.parley.replica.Changes;
import io.parley.replica.Store;
import io.parley.replica.StreamPattern;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Creates the applications on top of the log, and connects them: corrections, views, statements,
 * thresholds, sinks and site links. A server, the in-memory cluster and the simulations all build
 * their services here, and differ only in the platform and the ports that they pass.
 *
 * <p>Each application describes its part in the node's life cycle as a {@link Component}. The node
 * must tell those of its commits, let their holds stop retention, take erasures through their
 * steps, and either tick them or run their work.
 */
public final class Applications {
  private final Platform node;
  private final CorrectionService corrections;
  private final Views views;
  private final Statements statements;
  private final Thresholds thresholds;
  private final Notifier notifier;
  private final RestoreWatch restores;
  private final @Nullable Sinks sinks;
  private final @Nullable Transfers transfers;
  private final ConflictWatch conflicts;
  private final Components components;

  /** For a node that reaches nothing outside its cluster, and so needs no library for that. */
  public Applications(Platform node) {
    this(node, null, null);
  }

  /**
   * Creates the services, and starts nothing.
   *
   * @param sinkPorts null for a node without sinks
   * @param linkPorts null for a node that is neither headquarters nor a site
   */
  public Applications(Platform node, @Nullable SinkPorts sinkPorts, @Nullable LinkPorts linkPorts) {
    this.node = node;
    DataServices data = node.data();
    Platform.Storage storage = node.storage();
    Writes writer = node.writer();
    Store store = node.store();
    WholeLog log = data.wholeLog();

    corrections = new CorrectionService(node, Sites.KIND);
    data.retention().targets().findVersionsWith(corrections);
    views =
        new Views(node.definitions(), writer, store, log, storage.segments(), storage.rewrites());
    transfers = linkPorts == null ? null : new Transfers(node, views, corrections, linkPorts);
    restores =
        new RestoreWatch(
            new RestoreWatch.Parts(
                storage.restored(),
                storage.records(),
                node.definitions()::all,
                this::sinkStatuses,
                node.time()),
            node.executor());
    statements =
        new Statements(
            new Statements.Parts(
                views,
                writer,
                store,
                log,
                storage.tiles(),
                node.minNodes(),
                node.time(),
                transfers == null ? SiteReports.NONE : transfers.sites().reports(),
                restores::latest,
                storage.registerNames()));
    corrections.checkReplacementsWith(views::all, node.time());
    corrections.checkBillsWith(statements, new VoidedEvents(views, statements)::warnings);
    thresholds =
        new Thresholds(
            new Thresholds.Parts(views, statements, writer, store, data.log(), log, node.time()));
    notifier = new Notifier(thresholds);

    // Components stop in reverse order, so each comes after those whose services it uses.
    List<Component> all = new ArrayList<>();
    all.add(ViewTask.component(views, node));
    all.add(StatementTask.component(statements, views, node));
    all.add(LateRows.component(views, node));
    all.add(ThresholdTask.component(thresholds, notifier, node));
    if (sinkPorts == null) {
      sinks = null;
    } else {
      sinks = new Sinks(node, views, statements, sinkPorts);
      data.retention().expiredRows().findWith(sinks::findRows);
      data.groups().onRewind(Rewinds::record);
      all.add(SinkTask.component(sinks, sinkPorts, node));
    }
    all.add(restores.component());
    if (linkPorts != null) {
      all.add(TransferTask.component(transfers(), linkPorts, node));
    }
    data.retention().policies().protect(this::readers);
    all.add(new HardLimitWarnings(node, this::readers).component());
    conflicts = new ConflictWatch(node);
    all.add(conflicts.component());
    components = new Components(all);
  }

  /**
   * The stream patterns that must lose no entry to a hard limit. Each key says who needs them, such
   * as {@code view "usage" bills them}.
   */
  private Map<String, List<String>> readers() {
    Map<String, List<String>> all = new LinkedHashMap<>();
    for (View view : views.all()) {
      if (view.hasPeriods()) {
        all.put(
            "view \"%s\" bills them".formatted(view.name()),
            view.definition().streams().stream().map(StreamPattern::text).toList());
      }
    }
    for (SinkStatus sink : sinkStatuses()) {
      SinkDefinition definition = sink.definition();
      if (definition != null) {
        all.put("sink \"%s\" delivers them".formatted(sink.stored().name()), definition.patterns());
      }
    }
    if (transfers != null) {
      all.put(
          "the sites get them",
          transfers.sites().all().stream()
              .flatMap(one -> List.copyOf(one.site().rules().getDownList()).stream())
              .distinct()
              .toList());
      transfers
          .link()
          .map(link -> link.status().rules())
          .ifPresent(rules -> all.put("headquarters gets them", rules.getUpList()));
    }
    return all;
  }

  public ConflictWatch conflicts() {
    return conflicts;
  }

  private List<SinkStatus> sinkStatuses() {
    return sinks == null ? List.of() : sinks.all();
  }

  public Components components() {
    return components;
  }

  /** Tells the platform and then the components of a commit. A server does that by itself. */
  public void committed(Changes changes) {
    node.committed(changes);
    components.committed(changes);
  }

  public CorrectionService corrections() {
    return corrections;
  }

  public Views views() {
    return views;
  }

  public Statements statements() {
    return statements;
  }

  public Thresholds thresholds() {
    return thresholds;
  }

  public Notifier notifier() {
    return notifier;
  }

  public RestoreWatch restores() {
    return restores;
  }

  public Sinks sinks() {
    return Objects.requireNonNull(sinks, "This node has no ports for sinks");
  }

  public Transfers transfers() {
    return Objects.requireNonNull(transfers, "This node has no ports for links");
  }
}
