package io.parley.bench.state;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.session.data.redis.RedisSessionRepository;

/** Redis through one connection of Lettuce, which all threads share, as Lettuce recommends. */
final class RedisState implements StateClient {
  private static final String LOOPBACK = "127.0.0.1";

  private final int port;
  private final RedisCommands<String, byte[]> redis;

  RedisState(int port) {
    this.port = port;
    this.redis =
        RedisClient.create(RedisURI.create(LOOPBACK, port))
            .connect(RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE))
            .sync();
  }

  /** The command that starts a server which syncs each write before it responds. */
  static List<String> server(String program, Path folder, int port, int primary) {
    List<String> command = new ArrayList<>(List.of(program, "--dir", folder.toString()));
    command.addAll(List.of("--bind", LOOPBACK, "--port", Integer.toString(port)));
    command.addAll(List.of("--appendonly", "yes", "--appendfsync", "always", "--save", ""));
    command.addAll(List.of("--repl-diskless-sync-delay", "0"));
    if (port != primary) {
      command.addAll(List.of("--replicaof", LOOPBACK, Integer.toString(primary)));
    }
    return command;
  }

  @Override
  public void add(String counter) {
    redis.incr(counter);
  }

  @Override
  public BigInteger count(String counter) {
    byte[] digits = redis.get(counter);
    return digits == null ? BigInteger.ZERO : new BigInteger(new String(digits, US_ASCII));
  }

  @Override
  public void put(String register, byte[] value) {
    redis.set(register, value);
  }

  @Override
  public byte[] get(String register) {
    return Objects.requireNonNull(redis.get(register));
  }

  @Override
  public Sessions<?> sessions() {
    LettuceConnectionFactory connections = new LettuceConnectionFactory(LOOPBACK, port);
    connections.start();
    RedisTemplate<String, Object> template = new RedisTemplate<>();
    template.setConnectionFactory(connections);
    template.setKeySerializer(RedisSerializer.string());
    template.setHashKeySerializer(RedisSerializer.string());
    template.afterPropertiesSet();
    return new Sessions<>(new RedisSessionRepository(template), () -> "");
  }
}
