package io.parley.client.internal.http;

import io.parley.client.Appended;
import io.parley.client.Written;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Append;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Result;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Decodes a node's responses to the lines that {@link BatchJson} encodes. */
public final class ResultJson {
  private ResultJson() {}

  /** The decoder for one operation. It does not keep the operation's bytes in memory. */
  public static Function<JsonObject, Result> of(Operation operation) {
    return switch (operation) {
      case Append _ -> body -> new Result.EntryAppended(appended(body));
      case Operation.Add(String name, _) -> body -> amount(name, body);
      case Operation.Subtract(String name, _, _) -> body -> amount(name, body);
      case Operation.Raise(String name, _) -> body -> amount(name, body);
      case Operation.Put _, Operation.Delete _ -> body -> new Result.Stamped(body.text("stamp"));
      case Operation.PutElement _ -> body -> new Result.ElementWritten(written(body));
      case Operation.RemoveElement _ ->
          body -> new Result.ElementFound(body.findNumber("removed").orElse(0) > 0);
      case Operation.RenewElement _ ->
          body -> new Result.ElementFound(body.findNumber("renewed").orElse(0) > 0);
      case Operation.ResetCounter _, Operation.ResetMaximum _, Operation.StoredAppend _ ->
          _ -> Result.DONE;
    };
  }

  /** The decoder for an atomic batch. */
  public static Function<JsonObject, Result> ofBatch(List<Operation> operations) {
    List<Function<JsonObject, Result>> lines = operations.stream().map(ResultJson::of).toList();
    return response -> {
      List<JsonObject> bodies = response.objects("items", item -> item.object("body"));
      return new Result.Lines(
          IntStream.range(0, lines.size())
              .mapToObj(i -> lines.get(i).apply(bodies.get(i)))
              .toList());
    };
  }

  private static Result amount(String name, JsonObject body) {
    return new Result.Amount(name, body.find("value").map(BigInteger::new));
  }

  public static Appended appended(JsonObject entry) {
    return new Appended(
        entry.text("origin"),
        Long.parseLong(entry.json("sequence")),
        Instant.parse(entry.text("timestamp")),
        entry.isTrue("duplicate"),
        entry.isTrue("erased"));
  }

  public static Written written(JsonObject body) {
    return new Written(
        body.text("stamp"), (int) body.findNumber("values").orElse(0), body.isTrue("alone"));
  }
}
