package io.parley.api;

import io.parley.api.checkpoint.CheckpointJson;
import io.parley.api.checkpoint.CheckpointPage;
import io.parley.api.checkpoint.CheckpointResource;
import io.parley.api.data.NamedList;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Paging;
import io.parley.node.checkpoint.CheckpointService;
import io.parley.node.checkpoint.CheckpointView;
import io.parley.node.error.UnknownNameException;
import io.parley.replica.HeaderCell;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives the in-memory cluster the parts of the resources that need no server, so that it parses
 * requests and writes responses as a real node does. Not in the WAR.
 */
public final class DataApi {
  private DataApi() {}

  public static UnknownNameException unknown(String what, String name) {
    return NamedList.unknown(what, name);
  }

  public static CheckpointService.OpeningRequest opening(byte[] body) {
    return CheckpointResource.opening(JsonFields.parse(body, CheckpointResource.FIELDS));
  }

  public static JsonObjectBuilder checkpoint(CheckpointView view) {
    return CheckpointJson.of(view);
  }

  public static JsonObjectBuilder submitted(HeaderCell header, CheckpointView view) {
    return CheckpointJson.submitted(header, view);
  }

  public static JsonObjectBuilder checkpoints(
      List<CheckpointView> all,
      @Nullable String status,
      @Nullable String limit,
      @Nullable String after) {
    return CheckpointPage.of(
        all, CheckpointPage.status(status), Paging.limit(limit), CheckpointPage.place(after));
  }
}
