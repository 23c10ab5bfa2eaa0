package io.parley.client.internal;

import java.lang.management.ManagementFactory;
import java.util.regex.Pattern;
import javax.management.AttributeChangeNotification;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.NotificationListener;
import javax.management.ObjectName;

/** Follows WildFly's state MBean, which calls its listeners before a change takes effect. */
final class WildFlyHost extends HostServer {
  private static final String STATE = "jboss.root:type=state";

  /** The classes that handle a signal and the operation {@code :shutdown}. */
  private static final Pattern SHUTDOWN = Pattern.compile("Shutdown(Hook|Handler)");

  private final MBeanServer beans = ManagementFactory.getPlatformMBeanServer();

  @Override
  boolean booting() throws JMException {
    return "starting".equals(beans.getAttribute(new ObjectName(STATE), "ProcessState"));
  }

  @Override
  AutoCloseable addStopListener(Runnable listener) throws JMException {
    ObjectName name = new ObjectName(STATE);
    NotificationListener adapter =
        (notification, handback) -> {
          if (notification instanceof AttributeChangeNotification change
              && isStop(change.getNewValue())) {
            listener.run();
          }
        };
    beans.addNotificationListener(name, adapter, null, null);
    return () -> beans.removeNotificationListener(name, adapter);
  }

  /**
   * Whether a new state means that the server is stopping. A reload begins with "stopping", and a
   * shutdown with "suspending". A suspension that may be resumed is "suspending" too, so only the
   * classes on the caller's stack tell the two apart.
   */
  private static boolean isStop(Object state) {
    return "stopping".equals(state)
        || ("suspending".equals(state)
            && StackWalker.getInstance()
                .walk(
                    frames ->
                        frames.anyMatch(frame -> SHUTDOWN.matcher(frame.getClassName()).find())));
  }
}
