package dev.mainstay.operator.kube;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;

/** For those who only want to know that the cache of an informer has changed. */
public final class OnChange {
  private OnChange() {}

  public static <T> ResourceEventHandler<T> calling(Runnable onChange) {
    return new ResourceEventHandler<>() {
      @Override
      public void onAdd(T added) {
        onChange.run();
      }

      @Override
      public void onUpdate(T before, T after) {
        onChange.run();
      }

      @Override
      public void onDelete(T gone, boolean unknown) {
        onChange.run();
      }
    };
  }
}
