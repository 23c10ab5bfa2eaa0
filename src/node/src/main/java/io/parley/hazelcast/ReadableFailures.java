package io.parley.hazelcast;

import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.JavaSerializationFilterConfig;

/**
 * The allowlist for Java deserialization: only the exceptions that members answer with. A caller
 * waits in vain for an unreadable answer, so the list covers every failure of membership and
 * topics.
 */
final class ReadableFailures {
  private ReadableFailures() {}

  static JavaSerializationFilterConfig filter() {
    JavaSerializationFilterConfig filter = new JavaSerializationFilterConfig();
    filter.setDefaultsDisabled(true);
    ClassFilter allowed = filter.getWhitelist();
    // The serializable classes of these packages are exceptions and plain values.
    allowed.addPackages(
        "com.hazelcast.core", "com.hazelcast.spi.exception", "java.io", "java.lang");
    allowed.addClasses(
        "com.hazelcast.config.InvalidConfigurationException",
        "com.hazelcast.config.properties.ValidationException",
        "com.hazelcast.internal.cluster.impl.ClusterTopologyChangedException",
        "com.hazelcast.internal.cluster.impl.ConfigMismatchException",
        "com.hazelcast.internal.cluster.impl.MasterNodeChangedException",
        "com.hazelcast.internal.cluster.impl.VersionMismatchException",
        "com.hazelcast.internal.partition.PartitionStateVersionMismatchException",
        "com.hazelcast.internal.server.tcp.ProtocolException",
        "com.hazelcast.nio.serialization.HazelcastSerializationException",
        "com.hazelcast.partition.NoDataMemberInClusterException",
        "com.hazelcast.splitbrainprotection.SplitBrainProtectionException",
        "com.hazelcast.topic.TopicOverloadException",
        "com.hazelcast.transaction.TransactionException",
        "com.hazelcast.transaction.TransactionNotActiveException",
        "com.hazelcast.transaction.TransactionTimedOutException",
        "com.hazelcast.version.MemberVersion",
        "[Ljava.lang.StackTraceElement;",
        "[Ljava.lang.Throwable;",
        "java.net.BindException",
        "java.net.ConnectException",
        "java.net.SocketException",
        "java.net.SocketTimeoutException",
        "java.net.UnknownHostException",
        "java.nio.channels.AsynchronousCloseException",
        "java.nio.channels.CancelledKeyException",
        "java.nio.channels.ClosedByInterruptException",
        "java.nio.channels.ClosedChannelException",
        "java.util.ArrayList",
        "java.util.Collections$EmptyList",
        "java.util.ConcurrentModificationException",
        "java.util.NoSuchElementException",
        "java.util.UUID",
        "java.util.concurrent.CancellationException",
        "java.util.concurrent.CompletionException",
        "java.util.concurrent.ExecutionException",
        "java.util.concurrent.RejectedExecutionException",
        "java.util.concurrent.TimeoutException");
    return filter;
  }
}
