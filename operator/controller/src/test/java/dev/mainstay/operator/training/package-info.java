/**
 * Runs the operator's process, as the image starts it, against a simulated cluster. The image build
 * does this to create the AOT cache. This code is not part of the image. The simulation does not
 * cover schema, CEL, RBAC, field ownership, the kubelet and VRRP.
 */
package dev.mainstay.operator.training;
