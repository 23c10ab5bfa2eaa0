package io.parley.app;

import io.micrometer.core.instrument.MeterRegistry;
import io.parley.access.Caller;
import io.parley.access.LinkColumns;
import io.parley.access.Rights;
import io.parley.access.Scope;
import io.parley.api.guard.ApiPlugin;
import io.parley.api.tlog.PolicyText;
import io.parley.app.sink.http.SinkMetrics;
import io.parley.app.sink.service.RestoreWatch;
import io.parley.app.sink.service.Sinks;
import io.parley.app.site.http.SiteErasures;
import io.parley.app.site.http.SiteMetrics;
import io.parley.app.site.service.hub.Sites;
import io.parley.app.site.service.link.Link;
import io.parley.app.statement.http.StatementMetrics;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.http.LinkWarnings;
import io.parley.app.view.http.ViewMetrics;
import io.parley.app.view.http.ViewReads;
import io.parley.app.view.http.ViewType;
import io.parley.app.view.service.Views;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.state.DefinitionConflict;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import io.parley.text.internal.Warning;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds the applications' parts to the responses of the server's own routes. */
@ApplicationScoped
public class ApplicationsApi implements ApiPlugin {
  @Inject private NodeStatus node;
  @Inject private Service<DataServices> data;
  @Inject private ViewReads reads;
  @Inject private Service<Views> views;
  @Inject private Service<Statements> statements;
  @Inject private Service<RestoreWatch> restores;
  @Inject private Service<ConflictWatch> conflicts;
  @Inject private Service<Sinks> sinks;
  @Inject private Service<Sites> sites;
  @Inject private Service<Optional<Link>> link;

  @Override
  public Caller admit(Caller caller) {
    return statements.get().admit(caller);
  }

  @Override
  public LinkColumns linkColumns(String view, Rights rights) {
    EntryFilter readable = EntryFilter.ALL.inStreams(rights.readStreams());
    return new ViewType(views.get(), statements.get(), readable).linkColumns(view);
  }

  @Override
  public List<Warning> linkWarnings(Scope issued, HttpServletRequest request) {
    return new LinkWarnings(
            views.get(), statements.get(), data.get().wholeLog(), ViewReads.rights(request))
        .of(issued, query -> reads.limited(request, query));
  }

  @Override
  public void addMetrics(MeterRegistry registry, Rights rights, boolean ready) {
    EntryFilter readable = rights.narrow(EntryFilter.ALL);
    ViewMetrics.register(registry, views.get(), statements.get(), readable);
    StatementMetrics.register(registry, views.get(), statements.get(), readable);
    if (ready) {
      SinkMetrics.register(registry, sinks.get(), rights);
      SiteMetrics.register(registry, sites.get(), link.get(), rights, node.time());
    }
  }

  @Override
  public JsonObjectBuilder erasureStatus(Rights rights, boolean ready) {
    JsonObjectBuilder json = SiteErasures.of(sites.get(), rights, ready);
    return link.get().isPresent() ? json.add("linked", true) : json;
  }

  @Override
  public JsonArrayBuilder conflicts() {
    return conflicts.get().json();
  }

  @Override
  public List<Warning> importWarnings() {
    List<Warning> all = new ArrayList<>();
    statements.get().held().forEach(text -> all.add(new Warning("closing-problem", text)));
    restores.get().review().forEach(text -> all.add(new Warning("sink-after-restore", text)));
    conflicts
        .get()
        .review()
        .forEach(text -> all.add(new Warning(DefinitionConflict.WARNING_CODE, text)));
    return all;
  }

  @Override
  public String policyOfSenders() {
    List<String> names = sites.get().sendingTo(List.of(new StreamPattern("**")));
    return PolicyText.ofSites(sites.get().keysOf(names));
  }
}
