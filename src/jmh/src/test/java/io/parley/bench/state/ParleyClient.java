package io.parley.bench.state;

import io.micrometer.observation.ObservationRegistry;
import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.RegisterMap;
import io.parley.spring.internal.bytes.Serialization;
import io.parley.spring.internal.session.SessionStore;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.session.UuidSessionIdGenerator;

/** It runs with the newest release's client too. */
record ParleyClient(Parley parley) implements StateClient {
  static ParleyClient at(int port, String password) {
    return new ParleyClient(
        Parley.at(URI.create("http://127.0.0.1:" + port)).login("admin", password).connect());
  }

  @Override
  public Sessions<?> sessions() {
    return new Sessions<>(
        new SessionStore(
            parley,
            new SessionStore.Options(
                "shop", Duration.ofMinutes(30), Duration.ofDays(30), Duration.ofSeconds(1)),
            new Serialization(List.of(), null),
            UuidSessionIdGenerator.getInstance(),
            ObservationRegistry.NOOP,
            Instant::now),
        parley::cursor);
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
