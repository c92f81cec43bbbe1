/**
 * Off-site copies. {@link ArchiveEncryptor} encrypts them as root and never uses the network.
 * {@link Sender} talks to the store as another user and sees only encrypted files.
 */
@NullMarked
package dev.mainstay.operator.backup.offsite;

import org.jspecify.annotations.NullMarked;
