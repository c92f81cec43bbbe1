/** The folder with the backups on a node, and the formats of its files. */
@NullMarked
package dev.mainstay.operator.backup.folder;

import org.jspecify.annotations.NullMarked;
