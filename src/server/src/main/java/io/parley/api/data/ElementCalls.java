package io.parley.api.data;

import io.parley.access.Rights;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Names;
import io.parley.api.http.RequestBody;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.DataWrite;
import io.parley.api.response.JsonBody;
import io.parley.api.response.PageBudget;
import io.parley.api.route.ParleyHeader;
import io.parley.api.route.RequestContext;
import io.parley.api.session.IdempotencyKey;
import io.parley.api.text.Json;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.state.Element;
import io.parley.node.state.ElementService;
import io.parley.node.state.Expiry;
import io.parley.node.state.Value;
import io.parley.persistence.query.NamedCellReader;
import io.parley.replica.ElementCell;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * The reads and writes that the routes of sets and maps share. An <b>element</b> is a set's member
 * or a map's entry.
 */
@ApplicationScoped
public class ElementCalls {
  static final String VALUES_HEADER = "Parley-Values";

  @Inject private Service<DataServices> data;
  @Inject private Service<NamedCellReader> reader;
  @Inject private NodeStatus node;
  @Inject private PageBudget budget;
  @Inject private AsyncResponses responses;

  private static Rights rights(HttpServletRequest request) {
    return RequestContext.of(request).caller().rights();
  }

  private ElementLists lists(ElementType type) {
    return new ElementLists(
        type,
        data.get(),
        (same, prefix, after, max) ->
            reader.get().elements().live(type.kind(), prefix, after, max));
  }

  Response collections(ElementType type, NamedList list, HttpServletRequest request) {
    Rights rights = rights(request);
    return budget.page(request, () -> lists(type).collections(list, rights));
  }

  Response elements(ElementType type, String name, NamedList list, HttpServletRequest request) {
    rights(request).requireReadName(Names.check(name));
    return budget.page(request, () -> lists(type).elements(name, list));
  }

  Response size(ElementType type, String name, HttpServletRequest request) {
    rights(request).requireReadName(Names.check(name));
    ElementType.Count count =
        (same, prefix, wanted) ->
            reader.get().elements().count(same.kind(), prefix, wanted, node.time());
    return budget.page(request, () -> Json.bytes(type.size(name, count)));
  }

  Response conflicts(NamedList list, HttpServletRequest request) {
    Rights rights = rights(request);
    ElementLists contested =
        new ElementLists(
            DataTypes.MAP,
            data.get(),
            (type, prefix, after, max) -> reader.get().elements().contested(prefix, after, max));
    return budget.page(request, () -> contested.conflicts(list, rights));
  }

  /** Reads an element that the caller may read; throws if it is absent. */
  Element require(ElementType type, String name, String key, HttpServletRequest request) {
    String cells = type.cellName(name, key);
    rights(request).requireReadName(name);
    return type.require(data.get(), cells);
  }

  Response withValues(ElementType type, String name, String key, HttpServletRequest request) {
    Element element = require(type, name, key, request);
    return budget.page(
        request,
        Math.min(type.valueBytes(element), PageBudget.PAGE_BYTES),
        () -> type.withValues(ElementCell.nameOf(name, key), element));
  }

  /**
   * @param body null for a member of a set
   */
  void write(
      ElementType type,
      String name,
      String key,
      @Nullable InputStream body,
      HttpServletRequest request) {
    ElementService.Target target = target(type, name, key, request);
    Expiry expiry = WriteTerms.expiry(request);
    Value value = body == null ? null : value(body, request);
    respond(name, type.writing(data.get(), target, value, expiry), request);
  }

  private Value value(InputStream body, HttpServletRequest request) {
    String mediaType = MediaTypes.ofBody(request.getHeader(HttpHeaders.CONTENT_TYPE));
    int max = data.get().settings().get(LimitSettings.MAX_VALUE);
    return new Value(mediaType, RequestBody.read(body, request, max, "parley.max-value"));
  }

  void remove(ElementType type, String name, String key, HttpServletRequest request) {
    respond(name, type.removing(data.get(), target(type, name, key, request)), request);
  }

  private static ElementService.Target target(
      ElementType type, String name, String key, HttpServletRequest request) {
    return new ElementService.Target(
        type.kind(),
        type.cellName(name, key),
        WriteTerms.header(request, ParleyHeader.REPLACES)
            .map(text -> ElementType.version(ParleyHeader.REPLACES.label(), text)),
        WriteTerms.precondition(rights(request), name, request));
  }

  private void respond(String name, DataWrite<?> write, HttpServletRequest request) {
    DataServices services = data.get();
    responses.whenWritten(
        NameRights.write(rights(request), name, write)
            .commit(IdempotencyKey.of(request), services)
            .thenApply(json -> new RivalReport(json::get, services)),
        request,
        ElementCalls::written);
  }

  private static Response written(JsonBody json) {
    JsonObject body = json.get().build();
    // With rivals, a read's tag also names values that this caller has not seen. The caller must
    // not replace those by that tag, so it gets none (RFC 9110, section 9.3.4).
    boolean only = body.getInt(ElementJson.VALUES, 0) == 1;
    String stamp = only ? body.getString(ElementJson.STAMP, null) : null;
    return Response.ok(Json.bytes(body), MediaType.APPLICATION_JSON_TYPE)
        .tag(stamp == null ? null : new EntityTag(stamp))
        .header(
            VALUES_HEADER,
            body.containsKey(ElementJson.VALUES) ? body.getInt(ElementJson.VALUES) : null)
        .header(ParleyHeader.EXPIRES.label(), body.getString(WriteTerms.EXPIRES, null))
        .build();
  }
}
