package io.parley.bench.state;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryUpdatedListener;
import java.math.BigInteger;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;

/** A {@code PNCounter} for each counter, and one {@code IMap} with two asynchronous backups. */
public final class HazelcastState implements StateClient {
  private static final String MAP = "registers";
  private static final String CLUSTER = "state-benchmark";
  private static final String LOOPBACK = "127.0.0.1";

  private final HazelcastInstance client;
  private final IMap<String, byte[]> registers;

  HazelcastState(int port) {
    ClientConfig config = new ClientConfig().setClusterName(CLUSTER);
    config.setProperty("hazelcast.logging.type", "none");
    config.getNetworkConfig().addAddress(LOOPBACK + ":" + port);
    config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
    client = HazelcastClient.newHazelcastClient(config);
    registers = client.getMap(MAP);
  }

  /** Runs a member. Takes its port, and the port of the cluster's first member. */
  public static void main(String[] arguments) {
    Config config = new Config().setClusterName(CLUSTER);
    config.setProperty("hazelcast.phone.home.enabled", "false");
    config.setProperty("hazelcast.socket.bind.any", "false");
    config.getMapConfig(MAP).setBackupCount(0).setAsyncBackupCount(2);
    config.getNetworkConfig().setPort(Integer.parseInt(arguments[0])).setPortAutoIncrement(false);
    config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface(LOOPBACK);
    JoinConfig join = config.getNetworkConfig().getJoin();
    join.getAutoDetectionConfig().setEnabled(false);
    join.getMulticastConfig().setEnabled(false);
    join.getTcpIpConfig().setEnabled(true).addMember(LOOPBACK + ":" + arguments[1]);
    System.out.println(Hazelcast.newHazelcastInstance(config).getCluster().getMembers().size());
  }

  @Override
  public void add(String counter) {
    client.getPNCounter(counter).addAndGet(1);
  }

  @Override
  public BigInteger count(String counter) {
    return BigInteger.valueOf(client.getPNCounter(counter).get());
  }

  /** Unlike {@code put}, {@code set} does not return the old value, and neither does Parley. */
  @Override
  public void put(String register, byte[] value) {
    registers.set(register, value);
  }

  @Override
  public byte[] get(String register) {
    return Objects.requireNonNull(registers.get(register));
  }

  @Override
  public AutoCloseable watch(String register, Consumer<byte[]> listener) {
    EntryUpdatedListener<String, byte[]> updates = event -> listener.accept(event.getValue());
    UUID id = registers.addEntryListener(updates, register, true);
    return () -> registers.removeEntryListener(id);
  }
}
