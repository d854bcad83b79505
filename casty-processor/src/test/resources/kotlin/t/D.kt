// The source of the stub D.java, which kapt generated with -language-version 2.3.
package t

import dev.casty.annotation.*

data class D @JvmOverloads constructor(val a: Int = 0, @Sensitive val card: String, @StableName("old") val n: Int = 1, @Required val q: Long = 0) {
    @Sensitive var body: String = ""
}
