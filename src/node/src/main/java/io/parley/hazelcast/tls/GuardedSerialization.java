package io.parley.hazelcast.tls;

import com.hazelcast.internal.nio.BufferObjectDataInput;
import com.hazelcast.internal.nio.BufferObjectDataOutput;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InputOutputFactory;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Builds Hazelcast's serialization with checks on every object, including nested ones. {@link
 * AllowedTypes} checks before deserialization, and {@link StatedTopics} after.
 */
@SuppressWarnings("unchecked") // Its base implements build() so.
final class GuardedSerialization extends DefaultSerializationServiceBuilder {
  private final StatedTopics topics;
  private final PacketBudget budget;
  private final FailureReader failures;
  private @Nullable InternalSerializationService guarded;

  /**
   * Creates the builder.
   *
   * @param budget is told of each packet that is read
   * @param failures reads the members' exceptions
   */
  GuardedSerialization(StatedTopics topics, PacketBudget budget, FailureReader failures) {
    this.topics = topics;
    this.budget = budget;
    this.failures = failures;
  }

  /** Hazelcast's serialization service, wrapped in the checks. */
  InternalSerializationService guarded() {
    guarded = new GuardedService(build(), topics, budget, failures);
    return guarded;
  }

  /** Makes inputs read nested objects through the guarded service. */
  @Override
  protected InputOutputFactory createInputOutputFactory() {
    return new Inputs(super.createInputOutputFactory());
  }

  private final class Inputs implements InputOutputFactory {
    private final InputOutputFactory own;

    Inputs(InputOutputFactory own) {
      this.own = own;
    }

    @Override
    public BufferObjectDataInput createInput(
        Data data, InternalSerializationService service, boolean compatibility) {
      return own.createInput(data, guarded, compatibility);
    }

    @Override
    public BufferObjectDataInput createInput(
        byte[] buffer, InternalSerializationService service, boolean compatibility) {
      return own.createInput(buffer, guarded, compatibility);
    }

    @Override
    public BufferObjectDataInput createInput(
        byte[] buffer, int offset, InternalSerializationService service, boolean compatibility) {
      return own.createInput(buffer, offset, guarded, compatibility);
    }

    @Override
    public BufferObjectDataOutput createOutput(int size, InternalSerializationService service) {
      return own.createOutput(size, service);
    }

    @Override
    public BufferObjectDataOutput createOutput(
        int size, int growth, InternalSerializationService service) {
      return own.createOutput(size, growth, service);
    }

    @Override
    public ByteOrder getByteOrder() {
      return own.getByteOrder();
    }
  }
}
