package io.parley.client.internal.http;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;

/** What a call sends; the path is relative to the API. */
public record Request(
    String method, String path, String mediaType, HttpRequest.BodyPublisher body) {

  /** A request with a JSON body, or with none if {@code json} is empty. */
  public static Request json(String method, String path, String json) {
    return new Request(
        method,
        path,
        "application/json",
        json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json));
  }
}
