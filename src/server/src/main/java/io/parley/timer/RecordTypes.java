package io.parley.timer;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.runtime.ObjectMethods;

/**
 * Prevents a class loader leak on undeployment. The JDK keeps references to record classes whose
 * {@code equals}, {@code hashCode} or {@code toString} it has linked.
 */
final class RecordTypes {
  private RecordTypes() {}

  /**
   * Makes the JDK release this application's types. The JDK's static method handles cache the type
   * that they were last adapted to (JDK-8078641), which retains the class loader. This method
   * adapts them to a JDK type instead.
   */
  static void forget() {
    MethodHandles.Lookup lookup = MethodHandles.lookup();
    try {
      MethodHandle component =
          lookup.findVirtual(String.class, "strip", MethodType.methodType(String.class));
      for (String method : new String[] {"equals", "hashCode", "toString"}) {
        ObjectMethods.bootstrap(
            lookup, method, MethodHandle.class, String.class, "component", component);
      }
    } catch (Throwable e) {
      throw new LinkageError("cannot link the methods of a record", e);
    }
  }
}
