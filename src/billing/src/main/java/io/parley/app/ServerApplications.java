package io.parley.app;

import io.parley.app.correction.service.CorrectionService;
import io.parley.app.sink.http.WebhookBodies;
import io.parley.app.sink.service.RestoreWatch;
import io.parley.app.sink.service.ServerSinkPorts;
import io.parley.app.sink.service.Sinks;
import io.parley.app.site.service.ServerLinkPorts;
import io.parley.app.site.service.hub.Hub;
import io.parley.app.site.service.hub.Sites;
import io.parley.app.site.service.link.Link;
import io.parley.app.statement.service.Statements;
import io.parley.app.threshold.service.Thresholds;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.Views;
import io.parley.node.Components;
import io.parley.node.DataServices;
import io.parley.node.Platform;
import io.parley.node.Plugin;
import io.parley.node.Service;
import io.parley.node.group.EventChanges;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Installs the applications in a server's node, and produces the services that their routes inject.
 */
@ApplicationScoped
public class ServerApplications implements BillingPlugin {
  @Inject private Service<DataServices> node;

  private volatile @Nullable Applications installed;

  @Produces final Service<CorrectionService> corrections = () -> running().corrections();
  @Produces final Service<EventChanges> changes = () -> running().corrections();
  @Produces final Service<Views> views = () -> running().views();
  @Produces final Service<Statements> statements = () -> running().statements();
  @Produces final Service<BilledPeriods> billedPeriods = () -> running().statements();
  @Produces final Service<Thresholds> thresholds = () -> running().thresholds();
  @Produces final Service<RestoreWatch> restores = () -> running().restores();
  @Produces final Service<ConflictWatch> conflicts = () -> running().conflicts();
  @Produces final Service<Sinks> sinks = () -> running().sinks();
  @Produces final Service<Sites> sites = () -> running().transfers().sites();
  @Produces final Service<Hub> hub = () -> running().transfers().hub();
  @Produces final Service<Optional<Link>> link = () -> running().transfers().link();

  @Override
  public Components install(Platform platform, Plugin.Server server) {
    Applications applications =
        new Applications(
            platform,
            new ServerSinkPorts(
                platform.data().settings(), platform.time(), new WebhookBodies(), server.threads()),
            ServerLinkPorts.open(platform, server));
    applications.views().reportLagOf(server.lag());
    installed = applications;
    return applications.components();
  }

  private Applications running() {
    // This fails with 503 before the node has started, and once it is stopping.
    var _ = node.get();
    return Objects.requireNonNull(installed);
  }
}
