package io.parley.api.data;

import io.parley.api.http.JsonFields;
import io.parley.api.http.Names;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.stream.WatchFilter;
import io.parley.api.stream.Watchable;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.crdt.VersionVector;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.error.UnknownNameException;
import io.parley.node.state.Element;
import io.parley.node.state.ElementService;
import io.parley.node.state.ElementVersion;
import io.parley.node.state.Expiry;
import io.parley.node.state.Repetition;
import io.parley.node.state.Value;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.lane.Change;
import io.parley.text.internal.ClaimNames;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The data type of either sets or maps. Its items are their <b>elements</b>: a set's members or a
 * map's entries. An element's name is that of its cells, which joins the collection's name and the
 * member or key. Rights and watches use only the collection's name.
 */
public final class ElementType implements DataType<Element> {
  private static final String REPLACES = "replaces";

  private final CellKind<ElementCell> kind;
  private final String singular;
  private final ElementJson json;

  /** The field of a batch line with the member or key. A line's "key" is its idempotency key. */
  private final String lineField;

  private final String writeOp;
  private final String removeOp;
  private final String renewOp;

  private ElementType(
      CellKind<ElementCell> kind,
      String field,
      String lineField,
      String writeOp,
      String removeOp,
      String renewOp) {
    this.kind = kind;
    this.singular = CellKinds.traits(kind).label();
    this.json = new ElementJson(singular, field);
    this.lineField = lineField;
    this.writeOp = writeOp;
    this.removeOp = removeOp;
    this.renewOp = renewOp;
  }

  static ElementType ofSets() {
    return new ElementType(ElementCell.SET, "member", "member", "add", "remove", "renew");
  }

  static ElementType ofMaps() {
    return new ElementType(
        ElementCell.MAP, "key", "entry", "putEntry", "removeEntry", "renewEntry");
  }

  @Override
  public String singular() {
    return singular;
  }

  @Override
  public String plural() {
    return singular + "s";
  }

  /** Uses upper case, because the cursors of maxima and streams begin with m and s. */
  @Override
  public char cursorLetter() {
    return Character.toUpperCase(singular.charAt(0));
  }

  @Override
  public CellKind<ElementCell> kind() {
    return kind;
  }

  ElementJson format() {
    return json;
  }

  private boolean hasValues() {
    return kind.equals(ElementCell.MAP);
  }

  /** Checks a collection's name and a member or key, and returns the name of the cells. */
  public String cellName(String collection, String key) {
    return Names.element(collection, json.field(), key);
  }

  @Override
  public String cellName(String name, JsonFields line) {
    return Names.element(name, lineField, required(line, lineField));
  }

  @Override
  public List<String> cellNames(JsonFields request) {
    return request.objects(plural(), List.of("name", json.field())).orElse(List.of()).stream()
        .map(one -> cellName(required(one, "name"), required(one, json.field())))
        .toList();
  }

  private static String required(JsonFields fields, String field) {
    return fields
        .text(field, "a string")
        .orElseThrow(() -> RequestException.invalid(field + ": got none, want one"));
  }

  @Override
  public String nameForRights(String cellName) {
    return ElementCell.collectionOf(cellName);
  }

  /** Turns each watched collection into the prefix that the cells of all its elements share. */
  @Override
  public WatchFilter filter(Watchable cells, Set<String> names, Set<String> prefixes) {
    Set<String> all = new HashSet<>(prefixes);
    names.forEach(collection -> all.add(ElementCell.nameOf(collection, "")));
    return new WatchFilter(cells, Set.of(), all);
  }

  // ---- reading ----

  @Override
  public Optional<Element> read(DataServices data, String name) {
    return Optional.of(data.elements().read(kind, name)).filter(element -> !element.isAbsent());
  }

  @Override
  public Element require(DataServices data, String name) {
    return read(data, name)
        .orElseThrow(
            () ->
                new UnknownNameException(
                    "This node has no %s. It was never written, was removed, has expired, or has yet to arrive."
                        .formatted(ElementService.label(kind, name))));
  }

  @Override
  public NamedPage<Item> list(
      NamedCellReader reader, NodeStatus node, String prefix, String after, int max) {
    return reader
        .elements()
        .live(kind, prefix, after, max)
        .map(name -> new Item(name, () -> json.named(name)));
  }

  /** Counts the elements whose cells have a name with a prefix. */
  public interface Count {
    long of(ElementType type, String prefix, Predicate<String> wanted);
  }

  /** The number of a collection's elements, without those that claims write for their own use. */
  public JsonObjectBuilder size(String collection, Count count) {
    String all = ElementCell.nameOf(Names.check(collection), "");
    return Json.object()
        .add(singular, collection)
        .add("size", count.of(this, all, name -> !ClaimNames.includes(ElementCell.keyOf(name))));
  }

  @Override
  public JsonObjectBuilder json(String name, Element element) {
    return json.described(json.named(name), element);
  }

  @Override
  public JsonObjectBuilder withValue(String name, Element element) {
    return json.inBase64(name, element);
  }

  /** The element with all its values, as a watch or a read of its values shows it. */
  public byte[] withValues(String name, Element element) {
    return json.withValues(json.named(name), element);
  }

  @Override
  public int valueBytes(Element element) {
    return element.values().stream()
        .mapToInt(one -> Objects.requireNonNull(one.value()).length)
        .sum();
  }

  @Override
  public Optional<byte[]> event(
      DataServices data, String name, List<? extends NamedCell> cells, ReplicaState state) {
    List<ElementCell> own = DataType.cellsOf(kind, cells);
    Element element = data.elements().shown(own);
    if (!element.isAbsent()) {
      return Optional.of(withValues(name, element));
    }
    return own.stream().anyMatch(cell -> cell.expires() > 0)
        ? Optional.of(Json.bytes(deletedEvent(name).add("expired", true)))
        : Optional.empty();
  }

  @Override
  public JsonObjectBuilder deletedEvent(String name) {
    return json.named(name).add("deleted", true);
  }

  // ---- writing ----

  @Override
  public List<BatchOp> batchOps() {
    List<String> terms =
        List.of(lineField, REPLACES, WriteTerms.IF_MATCH, WriteTerms.IF_NONE_MATCH);
    List<String> ofWrite = new ArrayList<>(terms);
    ofWrite.add(WriteTerms.EXPIRES);
    if (hasValues()) {
      ofWrite.addAll(List.of("json", "text", "base64", "mediaType"));
    }
    return List.of(
        new BatchOp(kind, writeOp, ofWrite, this::writeLine, this::writtenAgain),
        new BatchOp(kind, removeOp, terms, this::removeLine, this::removedAgain),
        new BatchOp(
            kind,
            renewOp,
            List.of(lineField, WriteTerms.EXPIRES),
            this::renewLine,
            this::renewedAgain));
  }

  private Supplier<DataWrite<?>> renewLine(DataServices data, String collection, JsonFields line) {
    String name = cellName(collection, line);
    var _ = required(line, WriteTerms.EXPIRES);
    Expiry expiry = WriteTerms.expiry(line);
    return () ->
        new DataWrite<>(
            data.elements().renewing(kind, name, expiry),
            renewed -> json.renewed(name, renewed),
            List.of(renewOp, name, expiry.text()));
  }

  /** A late copy of a renewal would bring back values that were replaced after it. */
  private Repetition<JsonObjectBuilder> renewedAgain(
      DataServices data, String collection, JsonFields line) {
    String name = cellName(collection, line);
    return new Repetition<>(Change.ONCE, (_, copy) -> json.renewed(name, copy.cells()));
  }

  private Supplier<DataWrite<?>> writeLine(DataServices data, String name, JsonFields line) {
    ElementService.Target target = target(name, line);
    Value value = hasValues() ? ValueFields.read(line, data.settings()) : null;
    Expiry expiry = WriteTerms.expiry(line);
    return () -> writing(data, target, value, expiry);
  }

  private Supplier<DataWrite<?>> removeLine(DataServices data, String name, JsonFields line) {
    ElementService.Target target = target(name, line);
    return () -> removing(data, target);
  }

  private Repetition<JsonObjectBuilder> writtenAgain(
      DataServices data, String collection, JsonFields line) {
    String name = cellName(collection, line);
    Value value = hasValues() ? ValueFields.read(line, data.settings()) : null;
    Expiry expiry = WriteTerms.expiry(line);
    return new Repetition<>(
        new Change(hasValues() ? Change.Type.ENTRY : Change.Type.MEMBER, name, 0),
        (batch, copy) -> {
          ElementCell cell =
              batch.named(kind, name).stream()
                  .filter(copy::has)
                  .findFirst()
                  .orElseGet(() -> rebuilt(name, copy.stamp(), value, expiry));
          return json.written(new ElementService.Written(cell, values(batch, name), 0));
        });
  }

  /** An earlier attempt's cell that a later write has replaced, as far as a response shows it. */
  private ElementCell rebuilt(String name, Stamp stamp, @Nullable Value value, Expiry expiry) {
    return new ElementCell(
        kind,
        stamp,
        name,
        0,
        VersionVector.EMPTY,
        value == null ? null : value.mediaType(),
        value == null ? new byte[0] : value.bytes(),
        expiry.time(stamp.timestamp()));
  }

  private Repetition<JsonObjectBuilder> removedAgain(
      DataServices data, String collection, JsonFields line) {
    String name = cellName(collection, line);
    // A removal writes one tombstone if it finds any value, and none otherwise.
    return new Repetition<>(
        Change.REPEATABLE,
        (batch, copy) ->
            json.removed(name, new ElementService.Removed(copy.cells(), values(batch, name))));
  }

  private int values(WriteBatch batch, String name) {
    return Elements.values(batch.named(kind, name), batch.now()).size();
  }

  private ElementService.Target target(String name, JsonFields line) {
    return new ElementService.Target(
        kind,
        cellName(name, line),
        line.text(REPLACES, "a version in a string").map(text -> version(REPLACES, text)),
        WriteTerms.precondition(line));
  }

  /** Takes an entity tag with its quotes too. */
  public static ElementVersion version(String field, String text) {
    boolean quoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
    return ElementVersion.parse(quoted ? text.substring(1, text.length() - 1) : text)
        .orElseThrow(
            () ->
                RequestException.invalid(
                    "%s: got %s, want the version that a read or a write of this element gave"
                        .formatted(field, Quoted.of(text))));
  }

  DataWrite<?> writing(
      DataServices data, ElementService.Target target, @Nullable Value value, Expiry expiry) {
    List<Object> request = request(writeOp, target);
    request.add(expiry.text());
    if (value != null) {
      request.addAll(List.of(value.mediaType(), value.bytes()));
    }
    return new DataWrite<>(data.elements().writing(target, value, expiry), json::written, request);
  }

  DataWrite<?> removing(DataServices data, ElementService.Target target) {
    return new DataWrite<>(
        data.elements().removing(target),
        removed -> json.removed(target.name(), removed),
        request(removeOp, target));
  }

  /**
   * Identifies the request under an idempotency key (see {@link DataWrite}). The list is mutable.
   */
  private static List<Object> request(String op, ElementService.Target target) {
    String replaces = target.replaces().map(version -> version.writes().toString()).orElse("");
    return new ArrayList<>(List.of(op, target.name(), replaces, target.precondition().text()));
  }
}
