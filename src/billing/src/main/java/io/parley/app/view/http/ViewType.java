package io.parley.app.view.http;

import io.parley.access.LinkColumns;
import io.parley.access.Scope;
import io.parley.api.definition.DefinitionType;
import io.parley.api.definition.Definitions;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.TextBody;
import io.parley.api.problem.Confirmation;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.app.view.query.Slice;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.app.view.service.Views;
import io.parley.node.monitor.ReplicaLag;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Write;
import io.parley.replica.EntryFilter;
import io.parley.replica.internal.kind.Definition;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists, finds, defines and deletes views on behalf of one caller, as the {@link DefinitionType}
 * behind the routes of views. A view is hidden unless it can hold a stream that the caller may
 * read; see {@link ViewAccess}. Make an instance for each request.
 */
public final class ViewType implements DefinitionType {
  /** The query parameters of a put or a deletion. */
  private record Options(@Nullable String from, boolean ifAbsent, Confirmation confirmation) {}

  private final Views views;
  private final BilledPeriods statements;
  private final ViewAccess access;
  private final Options options;

  /** The warnings that {@link #examine} has found, for the status in this request's response. */
  private volatile List<Warning> ofChange = List.of();

  /**
   * @param rights selects the streams that the caller may read
   */
  public ViewType(Views views, BilledPeriods statements, EntryFilter rights) {
    this(views, statements, rights, null);
  }

  /**
   * @param from the period from which a definition that is put applies; null for all periods
   */
  public ViewType(
      Views views, BilledPeriods statements, EntryFilter rights, @Nullable String from) {
    this(
        views,
        statements,
        new ViewAccess(rights, null),
        new Options(from, false, Confirmation.NONE));
  }

  private ViewType(Views views, BilledPeriods statements, ViewAccess access, Options options) {
    this.views = views;
    this.statements = statements;
    this.access = access;
    this.options = options;
  }

  /** The views as a link sees them. The scope is null for any other caller. */
  public ViewType within(@Nullable Scope link) {
    return new ViewType(views, statements, new ViewAccess(access.rights(), link), options);
  }

  /**
   * Applies the query parameter {@code ifAbsent}, with which a put leaves an existing view alone.
   */
  public ViewType ifAbsent(@Nullable String flag) {
    return with(new Options(options.from, QueryFlag.of("ifAbsent", flag), options.confirmation));
  }

  /** Applies the query parameter with which a put or a deletion accepts its losses. */
  public ViewType with(Confirmation given) {
    return with(new Options(options.from, options.ifAbsent, given));
  }

  private ViewType with(Options other) {
    return new ViewType(views, statements, access, other);
  }

  /** What a link to a view can show. It fails unless the caller may read all of its streams. */
  public LinkColumns linkColumns(String name) {
    return access.linkColumns(get(name));
  }

  /** See {@link ViewAccess#slice}. */
  public Slice slice(View view, Map<String, List<String>> parameters) {
    return access.slice(view, parameters);
  }

  /** See {@link ViewAccess#showsPayloads}. */
  public boolean showsPayloads() {
    return access.showsPayloads();
  }

  ViewAccess access() {
    return access;
  }

  @Override
  public String kind() {
    return Views.KIND;
  }

  @Override
  public List<? extends Visible> visible() {
    return shown();
  }

  /** Fails with an {@link io.parley.node.error.UnknownNameException} if it is absent or hidden. */
  public View get(String name) {
    return get(name, false);
  }

  View get(String name, boolean partial) {
    requireFetched(name, partial);
    return Definitions.find(kind(), shown(), name).view();
  }

  /**
   * Refuses the request while a starting node is far behind its peers. The detail must begin with
   * "view": clients take that for a view that is filling, and ask another node.
   *
   * @param partial whether it is enough that the view's definition has arrived
   */
  void requireFetched(String name, boolean partial) {
    ReplicaLag lag = views.nodeLag().filter(ReplicaLag::starting).orElse(null);
    if (lag != null
        && !(partial && shown().stream().anyMatch(one -> one.view().name().equals(name)))) {
      throw new RequestException(
          ProblemKind.BEHIND,
          "view %s: %s; try again later, or ask another node"
              .formatted(Quoted.of(name), lag.text()));
    }
  }

  /**
   * Runs a read that needs a view to reach the end of the log, and refuses the request if it does
   * not.
   */
  public <T> T caughtUp(Supplier<T> read) {
    return access.caughtUp(read);
  }

  /** The problem to respond with, which names no stream that the caller may not read. */
  public RequestException refusal(ViewBehindException behind) {
    return access.refusal(behind);
  }

  @Override
  public Write<DefinitionService.Stored> putting(String name, String json) {
    return putting(name, json, options.from);
  }

  /** As {@link #putting(String, String)}, from this period on. */
  public Write<DefinitionService.Stored> putting(
      String name, String json, @Nullable String period) {
    if (!options.ifAbsent) {
      return caughtUp(() -> change(name, json, period).write(options.confirmation));
    }
    if (period != null) {
      throw RequestException.invalid("ifAbsent: got it together with from, want only one of them");
    }
    return caughtUp(() -> change(name, json, null).writeIfAbsent(options.confirmation));
  }

  /** Finds the warnings of a change before it is written, and adds them to this caller's status. */
  public void examine(String name, byte[] body, DryRun.Latest latest) {
    Redefinition change = change(name, TextBody.text(body));
    if (!(options.ifAbsent && change.exists())) {
      ofChange = caughtUp(() -> DryRun.ofAbsentValues(change.next(), latest));
    }
  }

  /** Prepares the change that putting this definition would make. */
  Redefinition change(String name, String json) {
    return change(name, json, options.from);
  }

  private Redefinition change(String name, String json, @Nullable String period) {
    // The peers may have a definition and statements that this one would contradict.
    requireFetched(name, false);
    return new Redefinition(views, statements, name, json, period);
  }

  @Override
  public Write<Definition> deleting(String name) {
    return options.confirmation.guard(
        views.deleting(name), new ViewDeletion(views, statements, name)::losses);
  }

  private List<VisibleView> shown() {
    return views.all().stream()
        .filter(access::isVisible)
        .map(view -> new VisibleView(view, views, access, () -> ofChange))
        .toList();
  }
}
