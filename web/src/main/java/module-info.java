/** The HTTPS service on port 8006. */
module org.quorate.web {
    requires org.quorate.base;
    requires org.quorate.posix;
    requires org.quorate.diagnosis;
    requires org.quorate.management;
    requires com.fasterxml.jackson.databind;
    requires static transitive org.jspecify;
    requires jdk.httpserver;
}
