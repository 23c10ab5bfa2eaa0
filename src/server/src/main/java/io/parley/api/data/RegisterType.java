package io.parley.api.data;

import io.parley.api.http.Cursor;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Paging;
import io.parley.api.response.DataWrite;
import io.parley.api.response.PageBudget;
import io.parley.api.stream.Payloads;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.state.Expiry;
import io.parley.node.state.Precondition;
import io.parley.node.state.RegisterService;
import io.parley.node.state.Repetition;
import io.parley.node.state.Value;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedPage;
import io.parley.persistence.query.RegisterHead;
import io.parley.replica.CellKind;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.internal.lane.Change;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Last-writer-wins values. */
public final class RegisterType implements DataType<RegisterCell> {
  static final String EXPIRES = WriteTerms.EXPIRES;

  @Override
  public String singular() {
    return "register";
  }

  @Override
  public String plural() {
    return "registers";
  }

  @Override
  public CellKind<?> kind() {
    return RegisterCell.KIND;
  }

  @Override
  public List<BatchOp> batchOps() {
    return List.of(
        new BatchOp(
            RegisterCell.KIND,
            "put",
            List.of(
                "json",
                "text",
                "base64",
                "mediaType",
                EXPIRES,
                WriteTerms.IF_MATCH,
                WriteTerms.IF_NONE_MATCH),
            this::putLine,
            this::putAgain),
        new BatchOp(
            RegisterCell.KIND,
            "delete",
            List.of(WriteTerms.IF_MATCH, WriteTerms.IF_NONE_MATCH),
            this::deleteLine,
            this::deletedAgain));
  }

  @Override
  public Optional<RegisterCell> read(DataServices data, String name) {
    return data.registers().read(name);
  }

  @Override
  public NamedPage<Item> list(
      NamedCellReader reader, NodeStatus node, String prefix, String after, int max) {
    return reader
        .registers(node.time(), prefix, after, max)
        .map(head -> new Item(head.name(), () -> listed(head)));
  }

  private static JsonObjectBuilder listed(RegisterHead head) {
    return stamped(
            "name",
            head.name(),
            new Stamp(head.origin(), head.version(), head.timestamp()),
            head.expires())
        .add("mediaType", head.mediaType())
        .add("size", head.bytes());
  }

  @Override
  public JsonObjectBuilder json(String name, RegisterCell cell) {
    JsonObjectBuilder json = stamped("name", name, cell.stamp(), cell.expires());
    byte[] value = cell.value();
    return value == null ? json : json.add("mediaType", cell.mediaType()).add("size", value.length);
  }

  /** Always in base64, because only that keeps every byte. */
  @Override
  public JsonObjectBuilder withValue(String name, RegisterCell cell) {
    return json(name, cell)
        .add("base64", Base64.getEncoder().encodeToString(Objects.requireNonNull(cell.value())));
  }

  @Override
  public int valueBytes(RegisterCell cell) {
    return Objects.requireNonNull(cell.value()).length;
  }

  @Override
  public Optional<String> deletion(RegisterCell cell) {
    if (cell.isExpiry()) {
      return Optional.of("has expired");
    }
    return cell.deleted()
        ? Optional.of(cell.origin() + " deleted at " + Times.rfc3339(cell.timestamp()))
        : Optional.empty();
  }

  @Override
  public Optional<byte[]> event(
      DataServices data, String name, List<? extends NamedCell> cells, ReplicaState state) {
    return data.registers()
        .shown(DataType.cellsOf(RegisterCell.KIND, cells).stream().findFirst())
        .map(cell -> withPayload(stamped(singular(), name, cell.stamp(), cell.expires()), cell));
  }

  /** Every event of a register has a stamp. That of a purged deletion is empty. */
  @Override
  public JsonObjectBuilder deletedEvent(String name) {
    return DataType.super.deletedEvent(name).add("stamp", "");
  }

  /** A page of a list with the values, which may end it before its last name. */
  public byte[] listWithValues(DataServices data, NamedList list, NamedPage<String> names) {
    List<byte[]> items = new ArrayList<>();
    Optional<String> next = names.next();
    long bytes = 0;
    for (String name : names.items()) {
      RegisterCell cell = read(data, name).filter(one -> !one.deleted()).orElse(null);
      if (cell != null) {
        items.add(withPayload(json(name, cell), cell));
        bytes += Objects.requireNonNull(cell.value()).length;
      }
      if (bytes >= PageBudget.PAGE_BYTES) {
        next = Optional.of(name);
        break;
      }
    }
    JsonObjectBuilder rest = Json.object();
    next.ifPresent(name -> rest.add("next", Cursor.encode(list.letter(), name)));
    return Paging.bytes(items, item -> item, rest);
  }

  private static byte[] withPayload(JsonObjectBuilder head, RegisterCell cell) {

    byte[] value = cell.value();
    String mediaType = cell.mediaType();
    if (cell.isExpiry()) {
      head.add("expired", true);
    }
    return value == null || mediaType == null
        ? Json.bytes(head.add("deleted", true))
        : Payloads.object(head.add("mediaType", mediaType), mediaType, value);
  }

  private static JsonObjectBuilder stamped(String member, String name, Stamp stamp, long expires) {
    JsonObjectBuilder json =
        Json.object()
            .add(member, name)
            .add("stamp", Precondition.stamp(stamp.origin(), stamp.version()))
            .add("origin", stamp.origin().toString())
            .add("timestamp", Times.rfc3339(stamp.timestamp()));
    return expires == 0 ? json : json.add(EXPIRES, Times.rfc3339(expires));
  }

  DataWrite<RegisterService.Put> putting(
      DataServices data, String name, Value value, Precondition precondition, Expiry expiry) {
    List<Object> request =
        new ArrayList<>(
            List.of("put", name, value.mediaType(), value.bytes(), precondition.text()));
    // The list's hash is stored under the idempotency key, so it must keep its form for a write
    // without an expiry.
    if (!expiry.equals(Expiry.NEVER)) {
      request.add(expiry.text());
    }
    return new DataWrite<>(
        data.registers().replacing(name, value.mediaType(), value.bytes(), precondition, expiry),
        put -> withDroppedExpiry(json(name, put.cell()), put),
        put -> withDroppedExpiry(onlyStamp(put.cell()), put),
        request);
  }

  private static JsonObjectBuilder withDroppedExpiry(
      JsonObjectBuilder json, RegisterService.Put put) {
    return put.droppedExpiry() == 0
        ? json
        : json.add("droppedExpiry", Times.rfc3339(put.droppedExpiry()));
  }

  private static JsonObjectBuilder onlyStamp(RegisterCell cell) {
    return Json.object().add("stamp", Precondition.stamp(cell.origin(), cell.version()));
  }

  DataWrite<RegisterCell> deleting(DataServices data, String name, Precondition precondition) {
    return new DataWrite<>(
        data.registers().deleting(name, precondition),
        cell -> json(name, cell),
        RegisterType::onlyStamp,
        List.of("delete", name, precondition.text()));
  }

  private Supplier<DataWrite<?>> putLine(DataServices data, String name, JsonFields fields) {
    Value value = ValueFields.read(fields, data.settings());
    Precondition precondition = WriteTerms.precondition(fields);
    Expiry expiry = WriteTerms.expiry(fields);
    return () -> putting(data, name, value, precondition, expiry);
  }

  private Repetition<JsonObjectBuilder> putAgain(
      DataServices data, String name, JsonFields fields) {
    Value value = ValueFields.read(fields, data.settings());
    Expiry expiry = WriteTerms.expiry(fields);
    return repetition(
        name,
        stamp ->
            new RegisterCell(
                stamp,
                name,
                value.mediaType(),
                value.bytes(),
                expiry.time(stamp.timestamp()),
                null));
  }

  private Repetition<JsonObjectBuilder> deletedAgain(
      DataServices data, String name, JsonFields fields) {
    return repetition(name, stamp -> new RegisterCell(stamp, name, null, null));
  }

  /**
   * @param replaced builds the earlier attempt's cell again, if a later write has replaced it
   */
  private Repetition<JsonObjectBuilder> repetition(
      String name, Function<Stamp, RegisterCell> replaced) {
    return new Repetition<>(
        Change.REPEATABLE,
        (batch, copy) ->
            json(
                name,
                batch
                    .register(name)
                    .filter(copy::has)
                    .orElseGet(() -> replaced.apply(copy.stamp()))));
  }

  private Supplier<DataWrite<?>> deleteLine(DataServices data, String name, JsonFields fields) {
    Precondition precondition = WriteTerms.precondition(fields);
    return () -> deleting(data, name, precondition);
  }
}
