#!/usr/bin/python3
"""
The browser that WebKitWebDriver starts for webkit.ts: one view of an iPhone's size, with a mock microphone. It prints the
console of pages and workers. Its arguments are the folder for its storage, and the proxy for all its traffic.
"""
import sys

import gi

gi.require_versions({'Gtk': '3.0', 'WebKit2': '4.1'})
from gi.repository import Gtk, WebKit2

USER_AGENT = (
    'Mozilla/5.0 (iPhone; CPU iPhone OS 18_6 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) '
    'Version/26.0 Mobile/15E148 Safari/604.1'
)
# The page chooses its touch layout by this query. Style sheets still see a mouse.
COARSE_POINTER = """{
  const match = matchMedia.bind(window);
  window.matchMedia = (query) => match(query.replace('pointer: coarse', 'min-width: 0px'));
}"""

folder, proxy = sys.argv[1:]
storage = WebKit2.WebsiteDataManager(base_data_directory=folder, base_cache_directory=folder)
storage.set_network_proxy_settings(WebKit2.NetworkProxyMode.CUSTOM, WebKit2.NetworkProxySettings(proxy, None))
context = WebKit2.WebContext(website_data_manager=storage)
context.set_automation_allowed(True)

scripts = WebKit2.UserContentManager()
scripts.add_script(
    WebKit2.UserScript(COARSE_POINTER, WebKit2.UserContentInjectedFrames.TOP_FRAME, WebKit2.UserScriptInjectionTime.START)
)
settings = WebKit2.Settings(
    user_agent=USER_AGENT,
    enable_media_stream=True,
    enable_mock_capture_devices=True,
    enable_write_console_messages_to_stdout=True,
)
view = WebKit2.WebView(web_context=context, settings=settings, user_content_manager=scripts, is_controlled_by_automation=True)


def allow(_view, request):
    request.allow()
    return True


def offer_view(_context, session):
    session.set_application_info(WebKit2.ApplicationInfo())
    session.connect('create-web-view', lambda _session: view)


view.connect('permission-request', allow)
view.connect('close', Gtk.main_quit)
context.connect('automation-started', offer_view)
window = Gtk.Window(default_width=390, default_height=664, decorated=False, child=view)
# Screenshots are taken of this corner of the screen.
window.move(0, 0)
window.show_all()
Gtk.main()
