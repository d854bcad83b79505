package t;
@kotlin.Metadata(mv = {2, 3, 0}, k = 1, xi = 48, d1 = {"\u0000(\n\u0002\u0018\u0002\n\u0002\u0010\u0000\n\u0000\n\u0002\u0010\b\n\u0000\n\u0002\u0010\u000e\n\u0002\b\u0002\n\u0002\u0010\t\n\u0002\b\u0013\n\u0002\u0010\u000b\n\u0002\b\u0003\b\u0086\b\u0018\u00002\u00020\u0001B1\b\u0007\u0012\b\b\u0002\u0010\u0002\u001a\u00020\u0003\u0012\b\b\u0001\u0010\u0004\u001a\u00020\u0005\u0012\b\b\u0003\u0010\u0006\u001a\u00020\u0003\u0012\b\b\u0003\u0010\u0007\u001a\u00020\b\u00a2\u0006\u0004\b\t\u0010\nJ\t\u0010\u0016\u001a\u00020\u0003H\u00c6\u0003J\t\u0010\u0017\u001a\u00020\u0005H\u00c6\u0003J\t\u0010\u0018\u001a\u00020\u0003H\u00c6\u0003J\t\u0010\u0019\u001a\u00020\bH\u00c6\u0003J1\u0010\u001a\u001a\u00020\u00002\b\b\u0002\u0010\u0002\u001a\u00020\u00032\b\b\u0003\u0010\u0004\u001a\u00020\u00052\b\b\u0003\u0010\u0006\u001a\u00020\u00032\b\b\u0003\u0010\u0007\u001a\u00020\bH\u00c6\u0001J\u0014\u0010\u001b\u001a\u00020\u001c2\b\u0010\u001d\u001a\u0004\u0018\u00010\u0001H\u00d6\u0083\u0004J\n\u0010\u001e\u001a\u00020\u0003H\u00d6\u0081\u0004J\n\u0010\u001f\u001a\u00020\u0005H\u00d6\u0081\u0004R\u0011\u0010\u0002\u001a\u00020\u0003\u00a2\u0006\b\n\u0000\u001a\u0004\b\u000b\u0010\fR\u0011\u0010\u0004\u001a\u00020\u0005\u00a2\u0006\b\n\u0000\u001a\u0004\b\r\u0010\u000eR\u0011\u0010\u0006\u001a\u00020\u0003\u00a2\u0006\b\n\u0000\u001a\u0004\b\u000f\u0010\fR\u0011\u0010\u0007\u001a\u00020\b\u00a2\u0006\b\n\u0000\u001a\u0004\b\u0010\u0010\u0011R\u001e\u0010\u0012\u001a\u00020\u00058\u0006@\u0006X\u0087\u000e\u00a2\u0006\u000e\n\u0000\u001a\u0004\b\u0013\u0010\u000e\"\u0004\b\u0014\u0010\u0015"}, d2 = {"Lt/D;", "", "a", "", "card", "", "n", "q", "", "<init>", "(ILjava/lang/String;IJ)V", "getA", "()I", "getCard", "()Ljava/lang/String;", "getN", "getQ", "()J", "body", "getBody", "setBody", "(Ljava/lang/String;)V", "component1", "component2", "component3", "component4", "copy", "equals", "", "other", "hashCode", "toString"})
public final class D {
    private final int a = 0;
    private final java.lang.String card = null;
    private final int n = 0;
    private final long q = 0L;
    @dev.casty.annotation.Sensitive()
    private java.lang.String body = "";
    @kotlin.jvm.JvmOverloads()
    public D(int a, @dev.casty.annotation.Sensitive()
    java.lang.String card) {
        super();
    }
    @kotlin.jvm.JvmOverloads()
    public D(int a, @dev.casty.annotation.Sensitive()
    java.lang.String card, @dev.casty.annotation.StableName(value = "old")
    int n) {
        super();
    }
    @kotlin.jvm.JvmOverloads()
    public D(int a, @dev.casty.annotation.Sensitive()
    java.lang.String card, @dev.casty.annotation.StableName(value = "old")
    int n, @dev.casty.annotation.Required()
    long q) {
        super();
    }
    @kotlin.jvm.JvmOverloads()
    public D(@dev.casty.annotation.Sensitive()
    java.lang.String card) {
        super();
    }
    public final int getA() {
        return 0;
    }
    public final java.lang.String getCard() {
        return null;
    }
    public final int getN() {
        return 0;
    }
    public final long getQ() {
        return 0L;
    }
    public final java.lang.String getBody() {
        return null;
    }
    public final void setBody(
    java.lang.String p0) {
    }
    public final int component1() {
        return 0;
    }
    public final java.lang.String component2() {
        return null;
    }
    public final int component3() {
        return 0;
    }
    public final long component4() {
        return 0L;
    }
    public final t.D copy(int a, @dev.casty.annotation.Sensitive()
    java.lang.String card, @dev.casty.annotation.StableName(value = "old")
    int n, @dev.casty.annotation.Required()
    long q) {
        return null;
    }
    @java.lang.Override()
    public boolean equals(
    java.lang.Object other) {
        return false;
    }
    @java.lang.Override()
    public int hashCode() {
        return 0;
    }
    @java.lang.Override()
    public java.lang.String toString() {
        return null;
    }
}
