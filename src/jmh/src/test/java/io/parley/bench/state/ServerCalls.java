package io.parley.bench.state;

import static io.parley.bench.state.JavaCalls.MAP;
import static io.parley.bench.state.JavaCalls.SET;
import static io.parley.bench.state.JavaCalls.value;

import io.parley.bench.ServerNode;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The state calls by plain HTTP and by the command, under the names of {@link JavaCalls}. */
record ServerCalls(ServerNode cluster, Path password) {
  private static final Path COMMAND = ServerNode.WAR.resolveSibling("parley-cli.jar");
  private static final String TEXT = "text/plain";

  Map<String, Call> http() {
    String members = "/sets/" + SET + "/members/";
    String entries = "/maps/" + MAP + "/entries/";
    Map<String, Call> calls = new LinkedHashMap<>();
    calls.put("add", name -> send("POST", "/counters/" + name + "/increments"));
    calls.put("value", name -> send("GET", "/counters/" + name));
    calls.put("put", name -> send("PUT", "/registers/" + name, TEXT, value(name)));
    calls.put("get", name -> send("GET", "/registers/" + name));
    calls.put("set add", name -> send("PUT", members + name));
    calls.put("set get", name -> send("GET", members + name));
    calls.put("map put", name -> send("PUT", entries + name, TEXT, value(name)));
    calls.put("map get", name -> send("GET", entries + name + "/values"));
    calls.put(
        "batch",
        name -> {
          String line = "{\"op\":\"increment\",\"name\":\"%s\"}\n".formatted(name);
          send("POST", "/batch", "application/x-ndjson", line.repeat(JavaCalls.BATCH_LINES));
        });
    calls.put("append", name -> send("POST", "/streams/clicks/entries", TEXT, value(name)));
    calls.put("prefix listing", name -> send("GET", "/registers?prefix=" + name));
    calls.put("size", _ -> send("GET", "/maps/" + MAP + "/size"));
    return calls;
  }

  private void send(String method, String path) throws IOException, InterruptedException {
    cluster.send(cluster.request(0, path).method(method, BodyPublishers.noBody()));
  }

  private void send(String method, String path, String mediaType, String body)
      throws IOException, InterruptedException {
    cluster.send(
        cluster
            .request(0, path)
            .header("Content-Type", mediaType)
            .method(method, BodyPublishers.ofString(body)));
  }

  Map<String, Call> command() {
    Map<String, Call> calls = new LinkedHashMap<>();
    calls.put("add", name -> run("counters", "add", name, "3"));
    calls.put("value", name -> run("counters", "get", name));
    calls.put("put", name -> run("registers", "set", name, value(name)));
    calls.put("get", name -> run("registers", "get", name));
    calls.put("set add", name -> run("sets", "add", SET, name));
    calls.put("set get", name -> run("sets", "get", SET, name));
    calls.put("map put", name -> run("maps", "put", MAP, name, value(name)));
    calls.put("map get", name -> run("maps", "get", MAP, name));
    calls.put("prefix listing", name -> run("registers", "list", name));
    return calls;
  }

  private void run(String... arguments) throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(List.of(ServerNode.tool("java"), "-jar", COMMAND.toString()));
    words.addAll(List.of(arguments));
    ProcessBuilder command = new ProcessBuilder(words).redirectErrorStream(true);
    command.environment().put("PARLEY_URL", "http://127.0.0.1:" + cluster.port());
    command.environment().put("PARLEY_USER", "admin");
    command.environment().put("PARLEY_PASSWORD_FILE", password.toString());
    Process process = command.start();
    String output = process.inputReader().readAllAsString();
    if (process.waitFor() != 0) {
      throw new IOException(words + " has failed: " + output);
    }
  }
}
