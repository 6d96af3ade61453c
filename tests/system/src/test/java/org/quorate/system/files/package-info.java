/** Records the calls on the mounted cluster file system while nodes fail, and checks them against its guarantees. */
package org.quorate.system.files;
