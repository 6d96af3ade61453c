module org.example.modular {
    requires org.quorate.client;
    requires org.quorate.embedded;
}
