package io.parley;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.condition.OS;

/** What tests need from the operating system, where systems differ. */
@NullMarked
public final class Machine {
  private static final Path HERE = Path.of(".");

  private Machine() {}

  /** Skips the test unless it can use this address. By default, macOS has only 127.0.0.1. */
  public static InetAddress assumeLoopback(String address) throws IOException {
    InetAddress local = InetAddress.getByName(address);
    try (Socket socket = new Socket()) {
      socket.bind(new InetSocketAddress(local, 0));
      return local;
    } catch (BindException e) {
      return abort(
          "needs the loopback address %1$s; on macOS: sudo ifconfig lo0 alias %1$s"
              .formatted(address));
    }
  }

  /** Skips the test unless it can run the install scripts. */
  public static void assumeRootOnLinux() throws IOException, InterruptedException {
    assumeTrue(
        OS.LINUX.isCurrentOs() && Program.output(HERE, "id", "-u").strip().equals("0"),
        "needs root on Linux");
  }

  /** Sends a signal such as STOP. It uses the shell's kill, because slim images have no other. */
  public static void signal(long pid, String name) throws IOException {
    try {
      Program.output(HERE, "sh", "-c", "kill -s " + name + " " + pid);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Returns a process's whole command line. {@link ProcessHandle} cuts a long one short. */
  public static String commandLine(long pid) throws IOException, InterruptedException {
    return OS.LINUX.isCurrentOs()
        ? Files.readString(Path.of("/proc/" + pid + "/cmdline"), ISO_8859_1).replace('\0', ' ')
        : Program.output(HERE, "ps", "-ww", "-o", "args=", "-p", Long.toString(pid));
  }
}
