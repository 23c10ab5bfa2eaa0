package io.parley.client.testing;

import io.parley.client.Processor;
import io.parley.client.ProcessorException;
import io.parley.client.Restore;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Keeps what a processor has reported. */
final class RecordingListener implements Processor.Listener {
  final List<Restore> restores = new CopyOnWriteArrayList<>();
  final List<ProcessorException> failures = new CopyOnWriteArrayList<>();

  @Override
  public void restored(Restore restore) {
    restores.add(restore);
  }

  @Override
  public void failed(ProcessorException failure) {
    failures.add(failure);
  }

  List<Restore.Result> results() {
    return restores.stream().map(Restore::result).toList();
  }
}
