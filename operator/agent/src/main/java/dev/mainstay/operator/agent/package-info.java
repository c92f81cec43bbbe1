/**
 * The node agent. It runs beside keepalived on each control-plane node and needs no Kubernetes API.
 */
@NullMarked
package dev.mainstay.operator.agent;

import org.jspecify.annotations.NullMarked;
