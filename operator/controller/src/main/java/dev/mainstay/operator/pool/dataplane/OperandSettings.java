package dev.mainstay.operator.pool.dataplane;

import java.util.List;

/** Where the pods of the pools run, and with which image. */
public record OperandSettings(
    String namespace, String image, List<String> pullSecrets, String seLinuxType) {}
