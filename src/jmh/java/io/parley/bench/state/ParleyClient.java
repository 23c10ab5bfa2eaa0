package io.parley.bench.state;

import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.RegisterMap;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/** Uses only what the client of version 1.1.0 has, so that it runs with that jar too. */
record ParleyClient(Parley parley) implements StateClient {
  static ParleyClient at(int port, String password) {
    return new ParleyClient(
        Parley.at(URI.create("http://127.0.0.1:" + port)).login("admin", password).connect());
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
}
