package io.parley.it.deploy;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Machine;
import io.parley.client.Codec;
import io.parley.client.ParleyException;
import io.parley.embedded.ParleyNode;
import io.parley.it.Tier;
import io.parley.it.support.EmbeddedProgram;
import io.parley.it.support.Program;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A lone node from the packaged jar, in a process of its own. */
@Tag(Tier.FULL)
class EmbeddedJarIT {
  @TempDir private Path folder;

  /** Adds a visit, and keeps the folder until it is killed. */
  static final class Visit {
    private Visit() {}

    public static void main(String[] arguments) throws InterruptedException {
      try (ParleyNode node = ParleyNode.builder(Path.of(arguments[0])).temporary().start()) {
        IO.println("visit " + node.client().counter("visits").add(1));
        Thread.currentThread().join();
      }
    }
  }

  @Test
  void aLoneNodeIsQuietKeepsItsFolderToItselfAndSurvivesAKill() throws Exception {
    Path data = folder.resolve("data");
    try (Program first = EmbeddedProgram.start(folder.resolve("first"), Visit.class, data)) {
      first.awaitLine("visit 1");
      assertEquals(
          List.of(),
          first.lines().stream()
              .filter(Pattern.compile("WARNING| (org|com)\\.").asPredicate())
              .toList());
      if (OS.LINUX.isCurrentOs()) {
        assertEquals(List.of(), listeningSockets(first.pid()));
      }
      try (Program second = EmbeddedProgram.start(folder.resolve("second"), Visit.class, data)) {
        eventually("the second process ends", second::isAlive, alive -> !alive);
        assertTrue(
            second.lines().getFirst().contains("Another node is using"), second.lines()::toString);
      }
    }
    try (Program again = EmbeddedProgram.start(folder.resolve("again"), Visit.class, data)) {
      again.awaitLine("visit 2");
    }
  }

  /** The rows of the kernel's tables of TCP and UDP sockets that belong to a process. */
  private static List<String> listeningSockets(long pid) throws IOException {
    Path process = Path.of("/proc", Long.toString(pid));
    Set<String> open = new HashSet<>();
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
      for (Path descriptor : descriptors) {
        open.add(Files.readSymbolicLink(descriptor).toString());
      }
    }
    List<String> rows = new ArrayList<>();
    try (DirectoryStream<Path> tables =
        Files.newDirectoryStream(process.resolve("net"), "{tcp,udp}{,6}")) {
      for (Path table : tables) {
        rows.addAll(Files.readAllLines(table));
      }
    }
    return rows.stream()
        .filter(row -> open.contains("socket:[" + row.strip().split("\\s+", -1)[9] + "]"))
        .toList();
  }

  /** Writes until the disk is full, starts again on the full disk, and then makes room. */
  static final class Filler {
    private Filler() {}

    public static void main(String[] arguments) throws IOException {
      Path disk = Path.of(arguments[0]);
      Path ballast = Files.write(disk.resolve("ballast"), new byte[60 << 20]);
      ParleyNode.Builder builder = ParleyNode.builder(disk.resolve("data")).temporary();
      Random random = new Random(1);
      int confirmed = 0;
      try (ParleyNode node = builder.start()) {
        byte[] value = new byte[50_000];
        try {
          for (; ; confirmed++) {
            random.nextBytes(value);
            node.client().map("values", Codec.bytes()).put("k" + confirmed, value);
          }
        } catch (ParleyException e) {
          IO.println("write: " + e.getMessage());
        }
        IO.println("status: " + node.status());
      }
      try (ParleyNode node = builder.start()) {
        IO.println("start: " + node.status());
      } catch (IllegalStateException e) {
        IO.println("start: " + e.getMessage());
      }
      Files.delete(ballast);
      try (ParleyNode node = builder.start()) {
        Set<String> keys = node.client().map("values", Codec.bytes()).toMap().keySet();
        long lost = IntStream.range(0, confirmed).filter(i -> !keys.contains("k" + i)).count();
        IO.println("lost %d of %d".formatted(lost, confirmed));
        IO.println("visit " + node.client().counter("visits").add(1));
      }
    }
  }

  @Test
  void aFullDiskIsNamedAndLosesNothing() throws Exception {
    Machine.assumeRootOnLinux();
    List<String> command =
        new ArrayList<>(
            List.of(
                "unshare",
                "-m",
                "sh",
                "-ec",
                "mkdir small; mount -t tmpfs -o size=150m none small; \"$@\" 2> errors || cat errors",
                "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(EmbeddedProgram.arguments(Filler.class, "small"));
    String output = io.parley.Program.output(folder, command.toArray(String[]::new));
    assertLinesMatch(
        List.of(
            "write: .*disk is full.*",
            "status: .*disk is full.*",
            "start: .*",
            "lost 0 of [1-9]\\d+",
            "visit 1"),
        output.lines().toList());
  }
}
