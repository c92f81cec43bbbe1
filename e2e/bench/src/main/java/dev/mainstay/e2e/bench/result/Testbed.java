package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.lab.Images;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The machine and the images with which a row was measured. Runs on different testbeds are never
 * combined.
 *
 * @param images ID of each image by name, including the image of the nodes
 */
public record Testbed(Machine machine, Map<String, String> images) {
  public Testbed {
    images = Collections.unmodifiableMap(new TreeMap<>(images));
  }

  /** Reads the current image IDs from the container engine. */
  public static Testbed of(Machine machine, MeasuredSystem system) {
    Map<String, String> ids = new TreeMap<>();
    ids.put(Images.NODE, Images.id(Images.NODE));
    system.images().forEach(image -> ids.put(image, Images.id(image)));
    return new Testbed(machine, ids);
  }
}
