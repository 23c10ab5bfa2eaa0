package io.parley.api.cloudevents;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.cloudevents.CloudEvent;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.http.HttpMessageFactory;
import io.cloudevents.http.impl.HttpMessageWriter;
import io.cloudevents.jackson.JsonFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A request as the official SDK writes it. */
public record SdkRequest(Map<String, String> headers, byte[] body) {
  /** The SDK has no batched mode, but its Jackson module handles arrays. */
  private static final ObjectMapper JACKSON =
      new ObjectMapper().registerModule(JsonFormat.getCloudEventJacksonModule());

  public static SdkRequest binary(CloudEvent event) {
    return written(writer -> writer.writeBinary(event));
  }

  public static SdkRequest structured(CloudEvent event) {
    return written(writer -> writer.writeStructured(event, new JsonFormat()));
  }

  /** Structured, with any data in base64. */
  static SdkRequest base64(CloudEvent event) {
    return written(
        writer -> writer.writeStructured(event, new JsonFormat().withForceJsonDataToBase64()));
  }

  public static SdkRequest batch(List<CloudEvent> events) throws IOException {
    return new SdkRequest(
        Map.of("Content-Type", CloudEventFeed.MEDIA_TYPE), JACKSON.writeValueAsBytes(events));
  }

  private static SdkRequest written(Consumer<HttpMessageWriter> action) {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    action.accept(
        HttpMessageFactory.createWriter(
            headers::put, bytes -> body.writeBytes(bytes == null ? new byte[0] : bytes)));
    return new SdkRequest(headers, body.toByteArray());
  }

  /** Parses a batch. The data becomes bytes, so that events can be compared. */
  public static List<CloudEvent> readBatch(byte[] body) throws IOException {
    return Stream.of(JACKSON.readValue(body, CloudEvent[].class))
        .map(
            event ->
                event.getData() == null
                    ? event
                    : CloudEventBuilder.v1(event).withData(event.getData().toBytes()).build())
        .toList();
  }

  public static CloudEventBuilder event(String id) {
    return CloudEventBuilder.v1()
        .withId(id)
        .withSource(URI.create("/shop"))
        .withType("order.placed");
  }

  /** Events with every attribute and every kind of data. */
  public static List<CloudEvent> samples() {
    return List.of(
        event("json")
            .withSubject("order 7")
            .withTime(OffsetDateTime.parse("2026-03-01T08:00:00.5+01:00"))
            .withDataSchema(URI.create("urn:schema:order"))
            .withExtension("partitionkey", "customer-42")
            .withData(
                "application/json", "{\"city\":\"Köln\",\"items\":[1,true,null]}".getBytes(UTF_8))
            .build(),
        event("text").withData("text/plain", "Grüße\r\n\"😀\"".getBytes(UTF_8)).build(),
        event("latin")
            .withData("text/plain;charset=ISO-8859-1", "Grüße".getBytes(ISO_8859_1))
            .build(),
        event("text-json").withData("text/json", "[1]".getBytes(UTF_8)).build(),
        event("bytes").withData("image/png", new byte[] {0, -1, -128}).build(),
        event("vendor").withData("application/vnd.shop.v1+json", "[1]".getBytes(UTF_8)).build(),
        event("percent").withSubject("50% off").withSource(URI.create("/my%20shop")).build(),
        event("no-data").withDataContentType("application/json").build());
  }
}
