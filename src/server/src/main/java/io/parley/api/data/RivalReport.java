package io.parley.api.data;

import io.parley.api.response.JsonBody;
import io.parley.api.text.Json;
import io.parley.node.DataServices;
import io.parley.node.error.UnconfirmedException;
import io.parley.replica.ElementCell;
import io.parley.replica.StoreException;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;

/**
 * The response to writes of set members or map entries, updated once the writes have reached the
 * requested number of nodes.
 *
 * <p>By then this node may have received <b>rivals</b>, which are concurrent values of the same
 * element. So the number of values is read again. If a majority holds the write, the response also
 * says whether the write was {@code alone}, that is, without a rival. Of two concurrent writes that
 * reach a majority, at most one is alone (invariant I31 in the design document).
 *
 * <p>The update takes the names and stamps from the JSON of the original response. For a request
 * that is repeated under its idempotency key, that stored JSON is all that is left of the write.
 *
 * @param written the response to one write, or to a batch
 */
public record RivalReport(JsonBody written, DataServices data) implements JsonBody.WithRivals {
  private static final String ITEMS = "items";
  private static final String BODY = "body";

  @Override
  public JsonObjectBuilder get() {
    return written.get();
  }

  @Override
  public byte[] bytes() {
    return written.bytes();
  }

  @Override
  public JsonBody withRivals(boolean majority) {
    return () -> reportedAll(written.get().build(), majority);
  }

  /** Updates the response to one write, to a batch, or to an atomic group in a batch. */
  private JsonObjectBuilder reportedAll(JsonObject response, boolean majority) {
    if (!response.containsKey(ITEMS)) {
      return reported(response, majority);
    }
    return Json.object()
        .add(
            ITEMS,
            Json.array(
                response.getJsonArray(ITEMS).getValuesAs(JsonObject.class),
                line ->
                    Json.PROVIDER
                        .createObjectBuilder(line)
                        .add(BODY, reportedAll(line.getJsonObject(BODY), majority))));
  }

  /** A caller who may not read the collection has no {@code values}, and learns nothing here. */
  private JsonObjectBuilder reported(JsonObject body, boolean majority) {
    JsonObjectBuilder json = Json.PROVIDER.createObjectBuilder(body);
    for (ElementType type : List.of(DataTypes.SET, DataTypes.MAP)) {
      if (body.containsKey(type.singular()) && body.containsKey(ElementJson.VALUES)) {
        String name =
            ElementCell.nameOf(
                body.getString(type.singular()), body.getString(type.format().field()));
        try {
          json.add(ElementJson.VALUES, data.elements().read(type.kind(), name).values().size());
          if (majority && body.containsKey(ElementJson.STAMP)) {
            String stamp = body.getString(ElementJson.STAMP);
            json.add("alone", data.elements().isAlone(type.kind(), name, stamp));
          }
        } catch (StoreException e) {
          // The write is committed, so the response must not invite a retry without a key.
          throw new UnconfirmedException(
              "The write is stored, but its rivals could not be read. Do not repeat it; read the member or key to see its values",
              e);
        }
      }
    }
    return json;
  }
}
