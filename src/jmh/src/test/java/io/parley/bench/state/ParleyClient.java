package io.parley.bench.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.RegisterMap;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/** It runs with the newest release's client too. */
record ParleyClient(Parley parley, HttpClient http, URI node, String authorization)
    implements StateClient {
  static ParleyClient at(int port, String password) {
    URI node = URI.create("http://127.0.0.1:" + port);
    return new ParleyClient(
        Parley.at(node).login("admin", password).connect(),
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(),
        node,
        "Basic " + Base64.getEncoder().encodeToString(("admin:" + password).getBytes(UTF_8)));
  }

  @Override
  public void post(String counter) {
    HttpRequest request =
        HttpRequest.newBuilder(node.resolve("/parley/api/v1/counters/" + counter + "/increments"))
            .header("Authorization", authorization)
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    try {
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new AssertionError("The increment has failed: " + response.body());
      }
    } catch (IOException | InterruptedException e) {
      throw new AssertionError("The increment has failed", e);
    }
  }

  @Override
  public void add(String counter) {
    parley.counter(counter).add(1);
  }

  @Override
  public BigInteger count(String counter) {
    return parley.counter(counter).value();
  }

  @Override
  public void put(String register, byte[] value) {
    parley.register(register, Codec.bytes()).put(value);
  }

  @Override
  public byte[] get(String register) {
    return parley.register(register, Codec.bytes()).get().orElseThrow().value();
  }

  @Override
  public AutoCloseable watch(String register, Consumer<byte[]> listener) {
    return parley
        .register(register, Codec.bytes())
        .watch(now -> now.ifPresent(stored -> listener.accept(stored.value())));
  }

  /** The view stays open, so measure it after the writes. */
  @Override
  public Function<String, byte[]> liveView(String prefix) throws InterruptedException {
    RegisterMap<byte[]> view = parley.registers(prefix, Codec.bytes()).map();
    if (!view.awaitCurrent(Duration.ofMinutes(1))) {
      throw new AssertionError("The live view has not loaded within a minute");
    }
    return name -> Objects.requireNonNull(view.get(name));
  }

  @Override
  public void addMember(String set, String member) {
    parley.set(set).add(member);
  }

  @Override
  public void removeMember(String set, String member) {
    parley.set(set).remove(member);
  }

  @Override
  public void putEntry(String map, String key, byte[] value) {
    parley.map(map, Codec.bytes()).put(key, value);
  }
}
