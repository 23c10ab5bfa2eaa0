package io.parley.hazelcast.tls;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.ManagedContext;
import com.hazelcast.internal.nio.BufferObjectDataInput;
import com.hazelcast.internal.nio.BufferObjectDataOutput;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.DataType;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.internal.serialization.impl.InternalGenericRecord;
import com.hazelcast.internal.serialization.impl.SerializationConstants;
import com.hazelcast.internal.serialization.impl.compact.Schema;
import com.hazelcast.internal.serialization.impl.portable.PortableContext;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.partition.PartitioningStrategy;
import com.hazelcast.spi.properties.HazelcastProperties;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Wraps Hazelcast's serialization and checks each object against {@link AllowedTypes} before it is
 * built, and against {@link StatedTopics} before it is used. Its inputs must also read nested
 * objects through this service. A <b>failure</b> is an exception that a member answers with. It is
 * the only kind of object that uses Java serialization, and the {@link FailureReader} reads it.
 *
 * @param own Hazelcast's own service, which does the work
 */
// The signatures are Hazelcast's.
@SuppressWarnings({"rawtypes", "unchecked", "TypeParameterUnusedInFormals"})
record GuardedService(
    InternalSerializationService own,
    StatedTopics topics,
    PacketBudget budget,
    FailureReader failures)
    implements InternalSerializationService {
  /**
   * Checks the type of serialized data. If that is a packet, it has now left Hazelcast's queue, so
   * its room in the budget is released first, even if the check fails.
   */
  private void require(Object object) {
    if (object instanceof Packet packet) {
      budget.read(packet);
    }
    if (object instanceof Data data && data.totalSize() > 0) {
      byte[] bytes = data.toByteArray();
      AllowedTypes.require(data.getType(), at -> bytes[HeapData.DATA_OFFSET + at]);
    }
  }

  private static boolean isFailure(Object object) {
    return object instanceof Data data
        && data.totalSize() > 0
        && data.getType() == SerializationConstants.JAVA_DEFAULT_TYPE_SERIALIZABLE;
  }

  private Object failure(Object data) {
    return failures.read((InputStream) own.createObjectDataInput((Data) data), getClassLoader());
  }

  /**
   * Checks that the next object is allowed, without consuming it. Returns whether it is a failure.
   */
  private static boolean isNextFailure(ObjectDataInput in) {
    if (!(in instanceof BufferObjectDataInput input)) {
      throw new HazelcastSerializationException("input: got " + in.getClass());
    }
    int position = input.position();
    try {
      int type = input.readInt(position);
      AllowedTypes.require(type, at -> byteAt(input, position + Integer.BYTES + at));
      return type == SerializationConstants.JAVA_DEFAULT_TYPE_SERIALIZABLE;
    } catch (IOException e) {
      throw new HazelcastSerializationException(e);
    }
  }

  /** The member whose connection delivered this packet; null for any other data. */
  private static @Nullable Address sender(Object data) {
    return data instanceof Packet packet && packet.getConn() != null
        ? packet.getConn().getRemoteAddress()
        : null;
  }

  private static byte byteAt(BufferObjectDataInput input, int position) {
    try {
      return input.readByte(position);
    } catch (IOException e) {
      throw new HazelcastSerializationException(e);
    }
  }

  @Override
  public <T> T toObject(Object data) {
    require(data);
    return isFailure(data) ? (T) failure(data) : topics.bounded(own.toObject(data), sender(data));
  }

  @Override
  public <T> T toObject(Object data, Class type) {
    require(data);
    return isFailure(data)
        ? (T) failure(data)
        : topics.bounded(own.toObject(data, type), sender(data));
  }

  @Override
  public <T> T readObject(ObjectDataInput in, boolean bigEndian) {
    return isNextFailure(in)
        ? readFailure(in)
        : topics.bounded(own.readObject(in, bigEndian), null);
  }

  @Override
  public <T> T readObject(ObjectDataInput in, Class type) {
    return isNextFailure(in) ? readFailure(in) : topics.bounded(own.readObject(in, type), null);
  }

  private <T> T readFailure(ObjectDataInput in) {
    try {
      in.readInt(); // its type
    } catch (IOException e) {
      throw new HazelcastSerializationException(e);
    }
    return (T) failures.read((InputStream) in, getClassLoader());
  }

  @Override
  public <B extends Data> B toData(Object object) {
    return own.toData(object);
  }

  @Override
  public <B extends Data> B toDataWithSchema(Object object) {
    return own.toDataWithSchema(object);
  }

  @Override
  public <B extends Data> B toData(Object object, PartitioningStrategy strategy) {
    return own.toData(object, strategy);
  }

  @Override
  public <B extends Data> B toData(Object object, DataType type) {
    return own.toData(object, type);
  }

  @Override
  public <B extends Data> B toData(Object object, DataType type, PartitioningStrategy strategy) {
    return own.toData(object, type, strategy);
  }

  @Override
  public <B extends Data> B convertData(Data data, DataType type) {
    return own.convertData(data, type);
  }

  @Override
  public <B extends Data> B trimSchema(Data data) {
    return own.trimSchema(data);
  }

  @Override
  public byte[] toBytes(Object object) {
    return own.toBytes(object);
  }

  @Override
  public byte[] toBytes(Object object, int leftPadding, boolean partitionHash) {
    return own.toBytes(object, leftPadding, partitionHash);
  }

  @Override
  public void writeObject(ObjectDataOutput out, Object object) {
    own.writeObject(out, object);
  }

  @Override
  public void disposeData(Data data) {
    own.disposeData(data);
  }

  @Override
  public BufferObjectDataInput createObjectDataInput(byte[] data) {
    return own.createObjectDataInput(data);
  }

  @Override
  public BufferObjectDataInput createObjectDataInput(byte[] data, int offset) {
    return own.createObjectDataInput(data, offset);
  }

  @Override
  public BufferObjectDataInput createObjectDataInput(Data data) {
    return own.createObjectDataInput(data);
  }

  @Override
  public BufferObjectDataOutput createObjectDataOutput(int size) {
    return own.createObjectDataOutput(size);
  }

  @Override
  public BufferObjectDataOutput createObjectDataOutput(int size, int growth) {
    return own.createObjectDataOutput(size, growth);
  }

  @Override
  public BufferObjectDataOutput createObjectDataOutput() {
    return own.createObjectDataOutput();
  }

  @Override
  public InternalGenericRecord readAsInternalGenericRecord(Data data) {
    throw refused();
  }

  @Override
  public Schema extractSchemaFromData(Data data) {
    throw refused();
  }

  @Override
  public Schema extractSchemaFromObject(Object object) {
    throw refused();
  }

  private static HazelcastSerializationException refused() {
    return new HazelcastSerializationException("records: members have none");
  }

  @Override
  public boolean isCompactSerializable(Object object) {
    return own.isCompactSerializable(object);
  }

  @Override
  public PortableContext getPortableContext() {
    return own.getPortableContext();
  }

  @Override
  public ClassLoader getClassLoader() {
    return own.getClassLoader();
  }

  @Override
  public ManagedContext getManagedContext() {
    return own.getManagedContext();
  }

  @Override
  public HazelcastProperties getHazelcastProperties() {
    return own.getHazelcastProperties();
  }

  @Override
  public ByteOrder getByteOrder() {
    return own.getByteOrder();
  }

  @Override
  public byte getVersion() {
    return own.getVersion();
  }

  @Override
  public void dispose() {
    own.dispose();
  }
}
