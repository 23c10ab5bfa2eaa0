package io.parley.client.internal.watch;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map in the order of its names. It is an AVL tree, and a change copies only the path
 * to its name. So a change takes logarithmic time, and every earlier version stays valid.
 */
public final class NameTree<V> extends AbstractMap<String, V> {
  private static final class Node<V> {
    final String name;
    final V value;
    final @Nullable Node<V> left;
    final @Nullable Node<V> right;
    final int height;

    Node(String name, V value, @Nullable Node<V> left, @Nullable Node<V> right) {
      this.name = name;
      this.value = value;
      this.left = left;
      this.right = right;
      this.height = 1 + Math.max(height(left), height(right));
    }

    /** Returns a copy of this node with other subtrees. */
    Node<V> between(@Nullable Node<V> before, @Nullable Node<V> after) {
      return new Node<>(name, value, before, after);
    }
  }

  private final @Nullable Node<V> root;
  private final int size;

  /** Creates an empty map. */
  NameTree() {
    this(null, 0);
  }

  private NameTree(@Nullable Node<V> root, int size) {
    this.root = root;
    this.size = size;
  }

  NameTree<V> with(String name, V value) {
    return new NameTree<>(with(root, name, value), containsKey(name) ? size : size + 1);
  }

  NameTree<V> without(String name) {
    return containsKey(name) ? new NameTree<>(without(root, name), size - 1) : this;
  }

  /** The length of the longest path, which bounds the cost of a change. */
  int height() {
    return height(root);
  }

  private static int height(@Nullable Node<?> node) {
    return node == null ? 0 : node.height;
  }

  private static <V> Node<V> with(@Nullable Node<V> node, String name, V value) {
    if (node == null) {
      return new Node<>(name, value, null, null);
    }
    int order = name.compareTo(node.name);
    if (order == 0) {
      return new Node<>(node.name, value, node.left, node.right);
    }
    return order < 0
        ? balanced(node, with(node.left, name, value), node.right)
        : balanced(node, node.left, with(node.right, name, value));
  }

  private static <V> @Nullable Node<V> without(@Nullable Node<V> node, String name) {
    if (node == null) {
      return null;
    }
    int order = name.compareTo(node.name);
    if (order != 0) {
      return order < 0
          ? balanced(node, without(node.left, name), node.right)
          : balanced(node, node.left, without(node.right, name));
    }
    if (node.right == null) {
      return node.left;
    }
    // The next greater name takes the place of the removed one.
    Node<V> next = node.right;
    while (next.left != null) {
      next = next.left;
    }
    return balanced(next, node.left, without(node.right, next.name));
  }

  /**
   * Puts the entry of {@code top} between two trees whose heights differ by at most two. If they
   * differ by two, it makes the usual AVL rotation: a single one if the higher tree's outer subtree
   * is at least as high as its inner one, and otherwise a double one.
   */
  private static <V> Node<V> balanced(
      Node<V> top, @Nullable Node<V> left, @Nullable Node<V> right) {
    if (left != null && left.height > height(right) + 1) {
      if (height(left.left) >= height(left.right)) {
        return left.between(left.left, top.between(left.right, right));
      }
      Node<V> inner = Objects.requireNonNull(left.right);
      return inner.between(left.between(left.left, inner.left), top.between(inner.right, right));
    }
    if (right != null && right.height > height(left) + 1) {
      if (height(right.right) >= height(right.left)) {
        return right.between(top.between(left, right.left), right.right);
      }
      Node<V> inner = Objects.requireNonNull(right.left);
      return inner.between(top.between(left, inner.left), right.between(inner.right, right.right));
    }
    return top.between(left, right);
  }

  @Override
  public @Nullable V get(@Nullable Object key) {
    if (key instanceof String name) {
      Node<V> node = root;
      while (node != null) {
        int order = name.compareTo(node.name);
        if (order == 0) {
          return node.value;
        }
        node = order < 0 ? node.left : node.right;
      }
    }
    return null;
  }

  @Override
  public boolean containsKey(@Nullable Object name) {
    return get(name) != null;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public Set<Map.Entry<String, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Map.Entry<String, V>> iterator() {
        return new InOrder<>(root);
      }

      @Override
      public int size() {
        return size;
      }
    };
  }

  private static final class InOrder<V> implements Iterator<Map.Entry<String, V>> {
    /** The nodes whose entries and right trees are still to come, the next one first. */
    private final Deque<Node<V>> path = new ArrayDeque<>();

    InOrder(@Nullable Node<V> root) {
      descend(root);
    }

    private void descend(@Nullable Node<V> from) {
      for (Node<V> node = from; node != null; node = node.left) {
        path.push(node);
      }
    }

    @Override
    public boolean hasNext() {
      return !path.isEmpty();
    }

    @Override
    public Map.Entry<String, V> next() {
      Node<V> node = path.pop();
      descend(node.right);
      return Map.entry(node.name, node.value);
    }
  }
}
