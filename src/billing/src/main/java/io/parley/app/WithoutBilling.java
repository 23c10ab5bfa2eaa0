package io.parley.app;

import io.parley.app.erasure.http.ErasureWrites;
import io.parley.app.erasure.service.LateRows;
import io.parley.app.erasure.service.Scans;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.site.service.hub.Sites;
import io.parley.app.site.service.link.Link;
import io.parley.app.site.service.link.ReceivedRegisters;
import io.parley.app.view.index.Directory;
import io.parley.app.view.service.Views;
import io.parley.node.Component;
import io.parley.node.Components;
import io.parley.node.Platform;
import io.parley.node.Plugin;
import io.parley.node.erasure.ErasureStep;
import io.parley.node.error.MergeConflictException;
import io.parley.node.group.EventChanges;
import io.parley.node.writer.Reports;
import io.parley.replica.StoreException;
import io.parley.retention.internal.StatementHolds;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The plugin of a node that does no billing, but may be in a cluster that does. It builds no view,
 * makes no statement and delivers to no sink. Thread-safe.
 *
 * <p>Only a server knows which entries a statement, a sink or a site still needs, and what an
 * erasure would take from them. So once the cluster <b>bills</b>, which is when it has any of
 * those, this node leaves all decisions about expiry and erasure to the servers, and applies
 * theirs. Until then it erases with a server's own code.
 */
public final class WithoutBilling implements BillingPlugin {
  private static final Set<String> KINDS = Set.of(Views.KIND, SinkDefinition.KIND, Sites.KIND);

  private final Scans scans = new Scans(Duration.ofSeconds(10));
  private volatile @Nullable Installed installed;

  private record Installed(Platform node, Applications applications) {}

  @Override
  public Components install(Platform node, Plugin.Server server) {
    Applications applications = new Applications(node);
    installed = new Installed(node, applications);
    node.data().retention().leaveSearchesWhile(this::bills);
    ReceivedRegisters received = new ReceivedRegisters(node.store());
    node.data().registers().guardWith((name, _) -> received.requireOwn(name));
    Directory indexes = new Directory(node.storage().segments());
    return new Components(
        new Component("what servers bill")
            .committed(applications.views()::committed)
            // A reachable server may have a link that has left no record yet.
            .holds(StatementHolds.noneWhile(() -> !hasLiveServer() && !bills()))
            .erasure(
                ErasureStep.until(
                    ErasureStep.Stage.DERIVED,
                    "views",
                    "The node is removing the views that a server has left in its database.",
                    _ -> {
                      indexes.retain(Set::of);
                      return true;
                    }))
            .warnings("billing-without-server", this::warnings),
        new Component("the registers of headquarters").committed(received::committed),
        LateRows.component(applications.views(), node, this::bills),
        applications.conflicts().component());
  }

  private Installed installed() {
    return Objects.requireNonNull(installed, "the node has not started");
  }

  private boolean bills() {
    Platform node = installed().node();
    return node.definitions().all().stream().anyMatch(one -> KINDS.contains(one.kind()))
        || Link.hasRecords(node.store());
  }

  private boolean hasLiveServer() {
    Platform node = installed().node();
    return new Reports(node.writer().status(), node.minNodes()).hasLiveServer();
  }

  private List<String> warnings() {
    try {
      return !hasLiveServer() && bills()
          ? List.of(
              "billing: the cluster has views, sinks or sites, but no server is reachable. Until one is, no entry expires, no period closes, and no erasure can begin")
          : List.of();
    } catch (StoreException e) {
      // Readiness reports the store itself.
      return List.of();
    }
  }

  /** Refuses a call that only a server can judge once the cluster bills. */
  public void requireNoBilling(String what) {
    if (bills()) {
      throw new MergeConflictException(
          "This cluster has views, sinks or sites, and an embedded node cannot tell what they need. Send %s to a node that runs the WAR"
              .formatted(what));
    }
  }

  /** Fails once the cluster bills. */
  public ErasureWrites erasures() {
    requireNoBilling("the erasure");
    Applications applications = installed().applications();
    return new ErasureWrites(
        installed().node().data(), applications.views(), applications.statements(), scans);
  }

  public EventChanges eventChanges() {
    return installed().applications().corrections();
  }
}
